package io.meshspan.mesh.node;

import java.time.Duration;

/** How often a node sends messages and submits transactions. */
record WorkloadOptions(Duration betweenMessages, Duration betweenTransactions) {
  /** Slow enough to follow by eye: about 4 a second with five nodes. */
  static final WorkloadOptions DEFAULT =
      new WorkloadOptions(Duration.ofMillis(1_500), Duration.ofSeconds(6));

  /** In the whole mesh. Every node executes every transaction. */
  static final int MAX_PER_SECOND = 50;

  private static final int MESSAGES_PER_TRANSACTION = 4;
  private static final double NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * One node's share of the load. One in five is a transaction.
   *
   * @param perSecond messages and transactions of all nodes
   */
  static WorkloadOptions share(int perSecond, int nodes) {
    double interval = NANOS * nodes / perSecond;
    return new WorkloadOptions(
        Duration.ofNanos(
            Math.round(interval * (MESSAGES_PER_TRANSACTION + 1) / MESSAGES_PER_TRANSACTION)),
        Duration.ofNanos(Math.round(interval * (MESSAGES_PER_TRANSACTION + 1))));
  }
}
