package io.meshspan.instrumentation.ratis;

import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.LeaderElectionSpan;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.DivisionInfo;

/**
 * Records the elections in which this server is a candidate as {@code raft.leader_election} spans,
 * from its first vote request in a term to the end of its candidacy, and the pre-votes before them.
 * Ratis sends each request on a thread of its own, so requests may be reported late. Thread-safe;
 * at most one election is open.
 */
final class ElectionRecorder {
  private final Member member;
  private final PreVoteRecorder preVotes; // guarded by this
  private final Set<String> granted = new HashSet<>(); // guarded by this
  private volatile LeaderElectionSpan span; // null if none is open; written under this
  private long term = -1; // of the latest election; guarded by this
  private Instant steppedDownAt; // null while a candidate; guarded by this

  ElectionRecorder(Member member) {
    this.member = member;
    this.preVotes = new PreVoteRecorder(member);
  }

  boolean isOpen() {
    return span != null || preVotes.isOpen();
  }

  /** A vote request of this server. The first one in a term starts the election. */
  synchronized void voteRequested(String candidate, long electionTerm) {
    if (electionTerm > term) {
      end(ElectionOutcome.TIMED_OUT); // a new term without a winner in the last one
      preVotes.passed();
      start(candidate, electionTerm);
    }
  }

  /** A pre-vote request: this server is still a candidate, so the election had no winner. */
  synchronized void preVoteRequested(String candidate, String peer, long currentTerm) {
    if (currentTerm >= term) {
      end(ElectionOutcome.TIMED_OUT);
      preVotes.requested(candidate, peer, currentTerm);
    }
  }

  synchronized void preVoteReceived(String peer, Vote vote, long currentTerm, long peersTerm) {
    preVotes.received(peer, vote, currentTerm, peersTerm);
  }

  synchronized void voteReceived(String peer, Vote vote, long electionTerm, long peersTerm) {
    if (span == null || term != electionTerm) {
      return; // a late response to a finished election
    }
    if (vote == Vote.GRANTED) {
      granted.add(peer);
    }
    span.vote(peer, vote == Vote.GRANTED, peersTerm);
    if (peersTerm > electionTerm) {
      end(ElectionOutcome.LOST);
    }
  }

  /**
   * This server leads the term. If none of its vote requests was seen, as in a group of one, the
   * election is recorded without duration and votes.
   */
  synchronized void won(String candidate, long leadersTerm) {
    if (leadersTerm > term) {
      end(ElectionOutcome.TIMED_OUT);
      start(candidate, leadersTerm);
      span.outcome(ElectionOutcome.WON).close();
      span = null;
    } else if (leadersTerm == term) {
      end(ElectionOutcome.WON);
    }
  }

  /**
   * Ends an open election or pre-vote according to the server's role. A server that is no longer a
   * candidate has lost once it knows another leader or a higher term. Until then, the election may
   * have no winner.
   */
  synchronized void settle(DivisionInfo info) {
    RaftPeerRole role = info.getCurrentRole();
    if (role == RaftPeerRole.CANDIDATE) {
      return;
    }
    boolean hasLeader = info.getLeaderId() != null;
    if (hasLeader) {
      preVotes.abandoned();
    } else {
      preVotes.failed();
    }
    if (role == RaftPeerRole.LEADER) {
      if (info.getCurrentTerm() == term) {
        end(ElectionOutcome.WON);
      }
    } else if (span != null) {
      steppedDownAt = steppedDownAt == null ? Instant.now() : steppedDownAt;
      if (info.getCurrentTerm() > term || hasLeader) {
        end(ElectionOutcome.LOST);
      }
    }
  }

  /** The server stops, and the outcome is unknown. */
  synchronized void abandoned() {
    preVotes.abandoned();
    end(null);
  }

  private void start(String candidate, long electionTerm) {
    term = electionTerm;
    span = member.spans().leaderElection(electionTerm, candidate);
    span.nodeId(member.nodeId()).groupId(member.groupId());
  }

  private void end(ElectionOutcome outcome) {
    LeaderElectionSpan open = span;
    if (open == null) {
      return;
    }
    Instant end = steppedDownAt == null ? Instant.now() : steppedDownAt;
    span = null;
    steppedDownAt = null;
    open.votesReceived(1L + granted.size()); // including the candidate's own
    if (outcome != null) {
      open.outcome(outcome);
    }
    granted.clear();
    open.closeAt(end);
  }

  /** A peer's response. */
  enum Vote {
    GRANTED,
    DENIED
  }
}
