package io.meshspan.diagnosis.node;

import static io.meshspan.diagnosis.support.Times.SECOND;

/**
 * Interruptions of the backend since a node's last span. Its sender may be waiting to retry, so its
 * silence proves nothing until a grace period is over.
 *
 * @param beganAt when the first interruption began
 * @param length of all interruptions together
 */
record GracePeriod(long beganAt, long length) {
  /** An exporter's timeout, or the time that a load balancer takes to drop a backend. */
  private static final long MIN_GRACE = 10 * SECOND;

  /** The Collector's longest pause between retries, with its jitter. */
  private static final long MAX_GRACE = 45 * SECOND;

  GracePeriod plus(long nanos) {
    return new GracePeriod(beganAt, length + nanos);
  }

  /**
   * The end of the grace period, which grows with the interruption as a backoff does. All time
   * between interruptions counts towards it, so a backend that keeps crashing hides no dead node.
   */
  long endsAt() {
    return beganAt + length + Math.min(MAX_GRACE, MIN_GRACE + length);
  }
}
