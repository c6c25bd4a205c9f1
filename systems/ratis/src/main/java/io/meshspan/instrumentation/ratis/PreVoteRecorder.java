package io.meshspan.instrumentation.ratis;

import io.meshspan.api.raft.PreVoteOutcome;
import io.meshspan.api.raft.PreVoteSpan;
import java.util.HashSet;
import java.util.Set;

/**
 * Records a server's pre-votes as {@code raft.pre_vote} spans. Ratis sends one request to each peer
 * per round, so a second request to a peer starts the next round. Not thread-safe: guarded by
 * {@link ElectionRecorder}.
 */
final class PreVoteRecorder {
  private final GroupMember member;
  private final Set<String> requestedPeers = new HashSet<>();
  private volatile PreVoteSpan span; // null if none is open
  private long term;
  private int granted;
  private boolean wasRejected;

  PreVoteRecorder(GroupMember member) {
    this.member = member;
  }

  /** Needs no lock. */
  boolean isOpen() {
    return span != null;
  }

  void requested(String candidate, String peer, long currentTerm) {
    if (term != currentTerm || requestedPeers.contains(peer)) {
      failed();
    }
    if (span == null) {
      term = currentTerm;
      span = member.spans().preVote(term, candidate).nodeId(member.nodeId());
      span.groupId(member.groupId());
    }
    requestedPeers.add(peer);
  }

  void received(String peer, ElectionRecorder.Vote vote, long requestTerm, long peerTerm) {
    if (span != null && term == requestTerm && requestedPeers.contains(peer)) {
      boolean isGranted = vote == ElectionRecorder.Vote.GRANTED;
      granted += isGranted ? 1 : 0;
      wasRejected |= !isGranted;
      span.vote(peer, isGranted, peerTerm);
    }
  }

  /** Called when the server starts an election. */
  void passed() {
    end(PreVoteOutcome.PASSED);
  }

  /** Called when the server starts another pre-vote, or gives up. */
  void failed() {
    end(wasRejected ? PreVoteOutcome.REJECTED : PreVoteOutcome.UNANSWERED);
  }

  /** Called when the server stops, or hears from a leader before the pre-vote is decided. */
  void abandoned() {
    end(wasRejected ? PreVoteOutcome.REJECTED : null);
  }

  private void end(PreVoteOutcome outcome) {
    PreVoteSpan open = span;
    if (open == null) {
      return;
    }
    span = null;
    open.votesReceived(1L + granted); // including the server's own
    if (outcome != null) {
      open.outcome(outcome);
    }
    requestedPeers.clear();
    granted = 0;
    wasRejected = false;
    open.close();
  }
}
