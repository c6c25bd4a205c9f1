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
  private final Member member;
  private final Set<String> asked = new HashSet<>();
  private volatile PreVoteSpan span; // null if none is open
  private long term;
  private int granted;
  private boolean wasRefused;

  PreVoteRecorder(Member member) {
    this.member = member;
  }

  /** Needs no lock. */
  boolean isOpen() {
    return span != null;
  }

  void requested(String candidate, String peer, long currentTerm) {
    if (term != currentTerm || asked.contains(peer)) {
      failed();
    }
    if (span == null) {
      term = currentTerm;
      span = member.spans().preVote(term, candidate).nodeId(member.nodeId());
      span.groupId(member.groupId());
    }
    asked.add(peer);
  }

  void received(String peer, ElectionRecorder.Vote vote, long requestsTerm, long peersTerm) {
    if (span != null && term == requestsTerm && asked.contains(peer)) {
      boolean isGranted = vote == ElectionRecorder.Vote.GRANTED;
      granted += isGranted ? 1 : 0;
      wasRefused |= !isGranted;
      span.vote(peer, isGranted, peersTerm);
    }
  }

  /** The server starts an election. */
  void passed() {
    end(PreVoteOutcome.PASSED);
  }

  /** The server tries again, or has given up. */
  void failed() {
    end(wasRefused ? PreVoteOutcome.REJECTED : PreVoteOutcome.UNANSWERED);
  }

  /** The server stops, or has heard from a leader before the round was decided. */
  void abandoned() {
    end(wasRefused ? PreVoteOutcome.REJECTED : null);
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
    asked.clear();
    granted = 0;
    wasRefused = false;
    open.close();
  }
}
