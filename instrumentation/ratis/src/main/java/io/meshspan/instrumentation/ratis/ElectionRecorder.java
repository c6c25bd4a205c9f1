package io.meshspan.instrumentation.ratis;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.LeaderElectionSpan;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.DivisionInfo;

/**
 * Records the elections in which this server is a candidate as {@code raft.leader_election} spans,
 * from its first vote request in a term to the end of its candidacy. Pre-votes are not elections,
 * since they do not change the term (Ongaro 2014, §9.6). Thread-safe; at most one election is open.
 */
final class ElectionRecorder {
  private final Meshspan meshspan;
  private final String nodeId;
  private final String groupId;
  private final Set<String> granted = new HashSet<>(); // guarded by this
  private volatile LeaderElectionSpan span; // null if none is open; written under this
  private long term; // guarded by this
  private Instant steppedDownAt; // null while a candidate; guarded by this

  ElectionRecorder(Meshspan meshspan, String nodeId, String groupId) {
    this.meshspan = meshspan;
    this.nodeId = nodeId;
    this.groupId = groupId;
  }

  boolean isOpen() {
    return span != null;
  }

  /** A vote request of this server. The first one in a term starts the election. */
  synchronized void voteRequested(String candidate, long electionTerm) {
    if (span != null && term >= electionTerm) {
      return;
    }
    end(ElectionOutcome.TIMED_OUT); // a new term without a winner in the last one
    term = electionTerm;
    span = meshspan.raft().root().detached().leaderElection(electionTerm, candidate);
    span.nodeId(nodeId).groupId(groupId);
  }

  /** A pre-vote request: this server is still a candidate, so the election had no winner. */
  synchronized void preVoteRequested() {
    end(ElectionOutcome.TIMED_OUT);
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

  synchronized void won(long leadersTerm) {
    if (term == leadersTerm) {
      end(ElectionOutcome.WON);
    }
  }

  /**
   * Ends an open election according to the server's role. A server that is no longer a candidate
   * has lost once it knows another leader or a higher term. Until then, the election may have no
   * winner.
   */
  synchronized void settle(DivisionInfo info) {
    RaftPeerRole role = info.getCurrentRole();
    if (role == RaftPeerRole.LEADER) {
      won(info.getCurrentTerm());
    } else if (role != RaftPeerRole.CANDIDATE) {
      steppedDownAt = steppedDownAt == null ? Instant.now() : steppedDownAt;
      if (info.getCurrentTerm() > term || info.getLeaderId() != null) {
        end(ElectionOutcome.LOST);
      }
    }
  }

  /** The server stops, and the outcome is unknown. */
  synchronized void abandoned() {
    end(null);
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
