package io.meshspan.model.replication;

import java.util.List;

/** A broker's {@code replication.status}. */
public interface BrokerStatus {
  /** The broker's node ID. */
  String broker();

  /** The number of partitions with a fault. */
  long partitions(PartitionFault fault);

  /** The in-sync followers that the stalled partitions wait for. */
  List<String> waitingFor();

  /** The followers that are missing from this leader's in-sync sets. */
  List<String> outOfSync();

  /** The followers that this leader names for a fault. */
  default List<String> followers(PartitionFault fault) {
    return switch (fault) {
      case OFFLINE -> List.of();
      case STALLED -> waitingFor();
      case BELOW_MINIMUM, UNDER_REPLICATED -> outOfSync();
    };
  }
}
