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
 * and the pre-votes before them. A span lasts from the first vote request in a term to the end of
 * the candidacy. Ratis sends each request on a thread of its own, so requests may be reported late.
 * Thread-safe; at most one election is open.
 */
final class ElectionRecorder {
  private final GroupMember member;
  private final PreVoteRecorder preVotes; // guarded by this
  private final Set<String> granted = new HashSet<>(); // guarded by this
  private volatile LeaderElectionSpan span; // null if none is open; written under this
  private long term = -1; // of the latest election; guarded by this
  private Instant steppedDownAt; // null while a candidate; guarded by this

  ElectionRecorder(GroupMember member) {
    this.member = member;
    this.preVotes = new PreVoteRecorder(member);
  }

  boolean isOpen() {
    return span != null || preVotes.isOpen();
  }

  /** Called for each vote request of this server. The first one in a term starts the election. */
  synchronized void voteRequested(String candidate, long electionTerm) {
    if (electionTerm > term) {
      end(ElectionOutcome.TIMED_OUT); // the previous term had no winner
      preVotes.passed();
      start(candidate, electionTerm);
    }
  }

  /** Called for each pre-vote request. An election that is still open then had no winner. */
  synchronized void preVoteRequested(String candidate, String peer, long currentTerm) {
    if (currentTerm >= term) {
      end(ElectionOutcome.TIMED_OUT);
      preVotes.requested(candidate, peer, currentTerm);
    }
  }

  synchronized void preVoteReceived(String peer, Vote vote, long currentTerm, long peerTerm) {
    preVotes.received(peer, vote, currentTerm, peerTerm);
  }

  synchronized void voteReceived(String peer, Vote vote, long electionTerm, long peerTerm) {
    if (span == null || term != electionTerm) {
      return; // a late response to a finished election
    }
    if (vote == Vote.GRANTED) {
      granted.add(peer);
    }
    span.vote(peer, vote == Vote.GRANTED, peerTerm);
    if (peerTerm > electionTerm) {
      end(ElectionOutcome.LOST);
    }
  }

  /**
   * Called when this server becomes the leader of a term. If none of its vote requests was seen, as
   * in a group of one, the election is recorded without duration and votes.
   */
  synchronized void won(String candidate, long leaderTerm) {
    if (leaderTerm > term) {
      end(ElectionOutcome.TIMED_OUT);
      start(candidate, leaderTerm);
      span.outcome(ElectionOutcome.WON).close();
      span = null;
    } else if (leaderTerm == term) {
      end(ElectionOutcome.WON);
    }
  }

  /**
   * Ends an open election or pre-vote according to the server's role. A server that is no longer a
   * candidate has lost once it knows another leader or a higher term. Until then, the election may
   * have no winner.
   */
  synchronized void endIfDecided(DivisionInfo info) {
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

  /** Called when the server stops. Ends open spans, whose outcome is unknown. */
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
