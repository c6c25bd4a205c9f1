package io.meshspan.examples;

import io.meshspan.api.replication.RingState;
import io.meshspan.sdk.MeshspanSdk;
import java.util.List;

public final class RingSpans {
  public static void main(String[] arguments) {
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("store-1").start()) {
      var replication = sdk.meshspan().replication();

      // Once a second: one of two peers is marked up, but does not answer.
      replication
          .ringStatus(RingState.NORMAL, "eu-west", "rack1")
          .address("10.0.0.1:7000")
          .peerCount(2)
          .silentPeers(List.of("store-3"))
          .close();

      // After it, only the peers and tables that have a problem.
      replication.peerStatus("store-3").peerWait(2.0).timeouts(40).createdHints(30).close();
      replication.tableStatus("shop.orders").pendingCompactions(25).close();
    }
  }
}
