package io.meshspan.instrumentation.ratis;

import io.meshspan.api.raft.RaftRole;
import io.meshspan.api.raft.StatusSpan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Records a running division's {@code raft.status}, periodically and when it has changed.
 *
 * <p>Ratis raises its term before it clears its leader. A reader without the division's lock can
 * therefore see the new term with the old leader, however often it reads. So a leader is reported
 * only for the term in which Ratis announced it under that lock.
 */
final class StatusRecorder {
  private final GroupMember member;
  private final RaftServer.Division division;
  private volatile Leadership announced; // null before the first leader
  private Status recorded; // null before the first span; only for the sweeping thread
  private int sweepsSinceSpan;

  private record Leadership(long term, RaftPeerId leader) {}

  /** The leader is null if the server knows none. */
  private record Status(long term, RaftRole role, RaftPeerId leader) {}

  StatusRecorder(GroupMember member, RaftServer.Division division) {
    this.member = member;
    this.division = division;
  }

  /** The caller must hold the division's lock. */
  void leaderChanged() {
    DivisionInfo info = division.getInfo();
    announced = new Leadership(info.getCurrentTerm(), info.getLeaderId());
  }

  /** Records the status if it has changed, or if this many sweeps have passed. */
  void sweep(int sweepsPerStatus) {
    sweepsSinceSpan++;
    read()
        .filter(status -> !status.equals(recorded) || sweepsSinceSpan >= sweepsPerStatus)
        .ifPresent(this::record);
  }

  /** Empty unless the division runs, and in the middle of a change. */
  private Optional<Status> read() {
    DivisionInfo info = division.getInfo();
    if (info.getLifeCycleState() != LifeCycle.State.RUNNING) {
      return Optional.empty(); // the term may not be loaded yet
    }
    long term = info.getCurrentTerm();
    RaftPeerRole role = info.getCurrentRole();
    RaftPeerId leader = info.getLeaderId();
    boolean isWhole =
        (leader == null || new Leadership(term, leader).equals(announced))
            && (role == RaftPeerRole.LEADER) == division.getId().equals(leader);
    return isWhole ? Optional.of(new Status(term, roleOf(role), leader)) : Optional.empty();
  }

  private static RaftRole roleOf(RaftPeerRole role) {
    return switch (role) {
      case LEADER -> RaftRole.LEADER;
      case CANDIDATE -> RaftRole.CANDIDATE;
      case LISTENER -> RaftRole.OBSERVER;
      default -> RaftRole.FOLLOWER;
    };
  }

  private void record(Status status) {
    recorded = status;
    sweepsSinceSpan = 0;
    List<String> voters =
        division.getRaftConf().getCurrentPeers().stream()
            .map(peer -> peer.getId().toString())
            .sorted()
            .toList();
    long commitIndex = division.getRaftLog().getLastCommittedIndex();
    String self = division.getId().toString();
    Instant now = Instant.now();
    StatusSpan span = member.spans().startedAt(now).status(status.term(), status.role());
    span.nodeId(member.nodeId()).groupId(member.groupId()).voters(voters);
    if (status.leader() != null) {
      span.leaderId(status.leader().toString());
    }
    if (commitIndex >= 0) {
      span.commitIndex(commitIndex);
    }
    if (!self.equals(member.nodeId())) {
      span.memberId(self);
    }
    span.closeAt(now);
  }
}
