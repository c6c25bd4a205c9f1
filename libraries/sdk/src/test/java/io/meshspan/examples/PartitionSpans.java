package io.meshspan.examples;

import io.meshspan.api.replication.BrokerState;
import io.meshspan.api.replication.InSyncChange;
import io.meshspan.api.replication.ReplicaRole;
import io.meshspan.api.replication.Trigger;
import io.meshspan.api.replication.WaitOutcome;
import io.meshspan.sdk.MeshspanSdk;
import java.util.List;

public final class PartitionSpans {
  public static void main(String[] arguments) {
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("broker-1").start()) {
      var replication = sdk.meshspan().replication();

      // A few batches a second: the leader's append, and the wait for each follower.
      try (var commit = replication.commit("orders", "0")) {
        commit.firstOffset(4100).lastOffset(4182).trigger(Trigger.PROBE);
        replication.append("orders", "0", ReplicaRole.LEADER).lastOffset(4182).close();
        try (var fetch = replication.fetch("orders", "0", "broker-2")) {
          fetch.followerInSync(true).outcome(WaitOutcome.COMPLETED);
        }
        commit.outcome(WaitOutcome.COMPLETED);
      }

      // Each change of in-sync sets: one span for all partitions that changed alike.
      replication
          .inSyncChange("broker-3", InSyncChange.REMOVED, 1)
          .partitionNames(List.of("orders-0"))
          .close();

      // Once a second: this broker leads one partition, and follows two.
      replication
          .status(1, 2)
          .brokerState(BrokerState.ACTIVE)
          .underReplicated(1)
          .underReplicatedNames(List.of("orders-0"))
          .outOfSyncBrokers(List.of("broker-3"))
          .close();
    }
  }
}
