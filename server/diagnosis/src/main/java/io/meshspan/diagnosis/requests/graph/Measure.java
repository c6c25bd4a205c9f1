package io.meshspan.diagnosis.requests.graph;

/** What a signal watches. */
public enum Measure {
  /** A request's time outside its calls. */
  OWN_TIME,
  /** Requests that are slow in several places at once, as those of a starved process are. */
  STALLS,
  /** Requests that fail although no other service or server has failed them. */
  OWN_FAILURE,
  /** A dependency's time; for a service, the client's time minus the server's. */
  CALL_TIME,
  /** Calls that get no answer, or an error that no server span accounts for. */
  CALL_FAILURE,
  /** From the end of a producer's span to its consumer. */
  QUEUE_WAIT,
  /** Requests that make only a part of the usual calls. */
  SKIPPED_CALLS,
  /** Requests that are slow or fail, for whatever reason. It shows impact, and is no finding. */
  HARM
}
