package io.meshspan.model.replication;

/** What a {@code replication.status} can report about partitions. */
public enum PartitionFault {
  /** They have no leader. Every broker counts those of the whole cluster. */
  OFFLINE,
  /** Their in-sync set is too small to commit. */
  BELOW_MINIMUM,
  /** A record has waited for its commit for seconds. */
  STALLED,
  /** A replica is outside their in-sync set. */
  UNDER_REPLICATED
}
