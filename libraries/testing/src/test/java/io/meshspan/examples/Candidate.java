package io.meshspan.examples;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.LeaderElectionSpan;

/** Application code that records typed spans. */
public final class Candidate {
  private final Meshspan meshspan;
  private final String id;

  public Candidate(Meshspan meshspan, String id) {
    this.meshspan = meshspan;
    this.id = id;
  }

  /** Runs for election among five servers. */
  public void campaign(long term, int votes) {
    try (LeaderElectionSpan election = meshspan.raft().leaderElection(term, id)) {
      election.votesReceived(votes).outcome(votes > 2 ? ElectionOutcome.WON : ElectionOutcome.LOST);
    }
  }
}
