package io.meshspan.examples;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.sdk.MeshspanSdk;

public final class FirstSpans {
  public static void main(String[] arguments) {
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-node").start()) {
      Meshspan meshspan = sdk.meshspan();
      meshspan
          .raft()
          .leaderElection(7, "my-node")
          .run(
              election -> {
                meshspan
                    .mesh()
                    .messageForwarding("my-node", "your-node", "vote-1")
                    .run(message -> message.messageSize(26));
                election.votesReceived(2).outcome(ElectionOutcome.WON);
              });
    }
  }
}
