package io.meshspan.instrumentation.kafka;

import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.PreVoteOutcome;
import io.meshspan.instrumentation.common.server.Candidacy;
import io.meshspan.instrumentation.common.server.RaftMember;

/** Makes pre-votes and elections of KRaft's transitions. Used on the quorum's thread. */
final class Elections {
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
  private Candidacy open;

  Elections(RaftMember member) {
    this.member = member;
  }

  void enter(Phase next, long nextEpoch) {
    if (phase == Phase.PRE_VOTE) {
      open.endPreVote(epoch, preVoteOutcome(next, nextEpoch));
    } else if (phase == Phase.ELECTION) {
      open.endElection(epoch, electionOutcome(next));
    }
    phase = next;
    epoch = nextEpoch;
    open = next == Phase.PRE_VOTE || next == Phase.ELECTION ? member.stand() : null;
  }

  void voted(int voterId, boolean isGranted) {
    if (open != null) {
      open.voted(voterId, isGranted);
    }
  }

  /** Null if another server's election has overtaken it. */
  private PreVoteOutcome preVoteOutcome(Phase next, long nextEpoch) {
    if (next == Phase.ELECTION) {
      return PreVoteOutcome.PASSED;
    }
    if (open.wasRefused()) {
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
