package io.meshspan.instrumentation.common.server;

import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.LeaderElectionSpan;
import io.meshspan.api.raft.PreVoteOutcome;
import io.meshspan.api.raft.PreVoteSpan;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** An election or pre-vote in progress, in which this server is the candidate. Thread-safe. */
public final class ElectionAttempt {
  private final SpanReporter reporter;
  private final RaftGroupDescriptor group;
  private final long start;
  private final Map<String, Boolean> votes = new ConcurrentHashMap<>();

  ElectionAttempt(SpanReporter reporter, RaftGroupDescriptor group) {
    this.reporter = reporter;
    this.group = group;
    this.start = reporter.nanoTime();
  }

  /** Records another server's vote. The candidate's own vote is always counted. */
  public void voted(String voterId, boolean isGranted) {
    if (!voterId.equals(reporter.identity().nodeId())) {
      votes.put(voterId, isGranted);
    }
  }

  public boolean hasRejectedVote() {
    return votes.containsValue(false);
  }

  public void endElection(long term, ElectionOutcome outcome) {
    long end = reporter.nanoTime();
    reporter.submit(
        spans -> {
          LeaderElectionSpan span = spans.raft(start).leaderElection(term, spans.identity().name());
          span.groupId(group.id()).protocol(group.protocol()).outcome(outcome);
          votes.forEach((id, isGranted) -> span.vote(spans.identity().nameOf(id), isGranted, term));
          boolean areVotesKnown = group.observesAllVotes() || !votes.isEmpty();
          spans.end(areVotesKnown ? span.votesReceived(votesReceived()) : span, end);
        });
  }

  /**
   * Ends the attempt as a pre-vote.
   *
   * @param outcome null if the server heard from a leader before it was decided
   */
  public void endPreVote(long term, PreVoteOutcome outcome) {
    long end = reporter.nanoTime();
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
