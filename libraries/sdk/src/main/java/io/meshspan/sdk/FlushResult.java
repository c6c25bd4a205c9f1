package io.meshspan.sdk;

/** The result of {@link MeshspanSdk#flush}. */
public sealed interface FlushResult {
  /** Whether the backend accepted all ended spans. */
  default boolean isComplete() {
    return this instanceof Complete;
  }

  /** The backend accepted all ended spans. */
  record Complete() implements FlushResult {}

  /**
   * Spans were lost: rejected by the backend, or dropped by a full queue.
   *
   * @param spans the number of spans lost since the last flush that reported losses; positive
   * @param reason why the last of them was lost
   */
  record Lost(long spans, String reason) implements FlushResult {}

  /**
   * The backend cannot be reached or is overloaded. The spans are kept and sent later.
   *
   * @param spans the number of spans in the queues and the spool
   * @param reason the last response or connection error
   */
  record Waiting(long spans, String reason) implements FlushResult {}

  /** The time limit passed, or the thread was interrupted; the remaining spans are still sent. */
  record TimedOut() implements FlushResult {}

  /** This SDK exports nothing: tracing is off, or another OpenTelemetry is used. */
  record NotOurs() implements FlushResult {}
}
