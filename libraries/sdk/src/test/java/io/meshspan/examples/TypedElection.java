package io.meshspan.examples;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.sdk.MeshspanSdk;
import java.io.IOException;

/** The typed span of README.md. */
public final class TypedElection {
  /** The other two nodes of a Raft group. */
  public interface Peers {
    /** Returns the votes for this node, including its own. */
    int requestVotes() throws IOException;
  }

  private TypedElection() {}

  public static void main(String[] arguments) throws IOException {
    elect(() -> 3);
  }

  @SuppressWarnings("try") // the SDK is used through Meshspan.global()
  public static void elect(Peers peers) throws IOException {
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("ledger").start()) {
      Meshspan.global()
          .raft()
          .leaderElection(7, "node-1")
          .run(
              election -> {
                int votes = peers.requestVotes();
                election
                    .votesReceived(votes)
                    .outcome(votes >= 2 ? ElectionOutcome.WON : ElectionOutcome.LOST);
              });
    }
  }
}
