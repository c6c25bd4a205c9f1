package io.meshspan.instrumentation.kafka;

import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.PreVoteOutcome;
import io.meshspan.instrumentation.common.server.ElectionAttempt;
import io.meshspan.instrumentation.common.server.RaftMember;

/** Derives pre-votes and elections from KRaft's state transitions. Used on the Raft thread. */
final class KRaftElections {
  /** What a state of KRaft means for elections. */
  enum Phase {
    LEADER,
    FOLLOWER,
    PRE_VOTE,
    ELECTION,
    WAITING;

    static Phase of(String stateClass) {
      return switch (stateClass) {
        case "LeaderState" -> LEADER;
        case "FollowerState" -> FOLLOWER;
        case "ProspectiveState" -> PRE_VOTE;
        case "CandidateState" -> ELECTION;
        default -> WAITING;
      };
    }
  }

  private final RaftMember member;
  private Phase phase = Phase.WAITING;
  private long epoch;
  private ElectionAttempt attempt;

  KRaftElections(RaftMember member) {
    this.member = member;
  }

  void enter(Phase next, long nextEpoch) {
    if (phase == Phase.PRE_VOTE) {
      attempt.endPreVote(epoch, preVoteOutcome(next, nextEpoch));
    } else if (phase == Phase.ELECTION) {
      attempt.endElection(epoch, electionOutcome(next));
    }
    phase = next;
    epoch = nextEpoch;
    attempt = next == Phase.PRE_VOTE || next == Phase.ELECTION ? member.startElection() : null;
  }

  void voted(int voterId, boolean isGranted) {
    if (attempt != null) {
      attempt.voted(Integer.toString(voterId), isGranted);
    }
  }

  /** Returns null if another server's election raised the epoch first. */
  private PreVoteOutcome preVoteOutcome(Phase next, long nextEpoch) {
    if (next == Phase.ELECTION) {
      return PreVoteOutcome.PASSED;
    }
    if (attempt.hasRejectedVote()) {
      return PreVoteOutcome.REJECTED;
    }
    return nextEpoch > epoch ? null : PreVoteOutcome.UNANSWERED;
  }

  private static ElectionOutcome electionOutcome(Phase next) {
    return switch (next) {
      case LEADER -> ElectionOutcome.WON;
      case PRE_VOTE, ELECTION -> ElectionOutcome.TIMED_OUT;
      case FOLLOWER, WAITING -> ElectionOutcome.LOST;
    };
  }
}
