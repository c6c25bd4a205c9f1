package io.meshspan.instrumentation.common.server;

import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.LeaderElectionSpan;
import io.meshspan.api.raft.PreVoteOutcome;
import io.meshspan.api.raft.PreVoteSpan;
import io.meshspan.api.raft.RaftProtocol;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** An election or a pre-vote of this server that has begun. Thread-safe. */
public final class Candidacy {
  private final Reporter reporter;
  private final RaftGroup group;
  private final long start = System.nanoTime();
  private final Map<Long, Boolean> votes = new ConcurrentHashMap<>();

  Candidacy(Reporter reporter, RaftGroup group) {
    this.reporter = reporter;
    this.group = group;
  }

  /** Notes a server's answer. The candidate's own vote is counted anyway. */
  public void voted(long voterId, boolean isGranted) {
    if (voterId != reporter.identity().nodeId()) {
      votes.put(voterId, isGranted);
    }
  }

  public boolean wasRefused() {
    return votes.containsValue(false);
  }

  /** Ends it as an election. */
  public void endElection(long term, ElectionOutcome outcome) {
    long end = System.nanoTime();
    reporter.submit(
        spans -> {
          LeaderElectionSpan span = spans.raft(start).leaderElection(term, spans.identity().name());
          span.groupId(group.id()).protocol(group.protocol()).outcome(outcome);
          votes.forEach((id, isGranted) -> span.vote(spans.identity().nameOf(id), isGranted, term));
          boolean areVotesKnown = group.protocol() != RaftProtocol.ZAB || !votes.isEmpty();
          spans.end(areVotesKnown ? span.votesReceived(votesReceived()) : span, end);
        });
  }

  /**
   * Ends it as a pre-vote.
   *
   * @param outcome null if the server heard from a leader before it was decided
   */
  public void endPreVote(long term, PreVoteOutcome outcome) {
    long end = System.nanoTime();
    reporter.submit(
        spans -> {
          PreVoteSpan span = spans.raft(start).preVote(term, spans.identity().name());
          span.groupId(group.id()).protocol(group.protocol()).votesReceived(votesReceived());
          votes.forEach((id, isGranted) -> span.vote(spans.identity().nameOf(id), isGranted, term));
          spans.end(outcome == null ? span : span.outcome(outcome), end);
        });
  }

  private long votesReceived() {
    return 1 + votes.values().stream().filter(Boolean::booleanValue).count();
  }
}
