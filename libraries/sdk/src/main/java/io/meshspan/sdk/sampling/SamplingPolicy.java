package io.meshspan.sdk.sampling;

/** Determines the sampling threshold of new traces by their operation. Thread-safe. */
interface SamplingPolicy {
  /** The threshold for a trace that starts with this operation now. Counts nothing. */
  RejectionThreshold threshold(String operation);

  /** Called after the decision about a new trace. */
  default void traceStarted(String operation, boolean isSampled) {}

  /** Called for each span that is kept because its parent is. */
  default void traceContinued() {}

  /** A short description for logs. */
  String description();
}
