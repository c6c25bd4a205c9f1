package io.meshspan.instrumentation.cassandra;

/** The state of one table. Reads count from the node's start. */
record TableReading(
    String name, long warnedReads, long abortedReads, int tombstoneLimit, Storage storage) {
  /** In bytes. Up to 4.1, Cassandra warned of larger partitions by default. */
  static final long LARGE_PARTITION = 100L << 20;

  /**
   * What the table's files show.
   *
   * @param largeSize 0 unless a partition is large
   * @param largeToken empty if that partition was written before the agent's start
   */
  record Storage(int pendingCompactions, long largeSize, String largeToken) {}
}
