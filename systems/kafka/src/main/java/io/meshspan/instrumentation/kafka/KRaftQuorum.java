package io.meshspan.instrumentation.kafka;

import io.meshspan.api.raft.RaftProtocol;
import io.meshspan.api.raft.RaftRole;
import io.meshspan.instrumentation.common.hooks.Accessor;
import io.meshspan.instrumentation.common.server.LogEntry;
import io.meshspan.instrumentation.common.server.RaftGroup;
import io.meshspan.instrumentation.common.server.RaftMember;
import io.meshspan.instrumentation.common.server.RaftStatus;
import io.meshspan.instrumentation.common.server.Reporter;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Traces this node's part in KRaft. Kafka's state is not thread-safe, so this class reads it only
 * on the quorum's thread.
 */
final class Quorum {
  private static final RaftGroup GROUP = new RaftGroup(RaftProtocol.KRAFT, "metadata");

  /** The error that Kafka's channel makes of a request without an answer. */
  private static final int BROKER_NOT_AVAILABLE = 8;

  private static final List<Accessor> ERROR_CODES =
      List.of(Members.FETCH_ERROR, Members.VOTE_ERROR, Members.BEGIN_EPOCH_ERROR);

  private final Thread thread = Thread.currentThread();
  private final Object raftClient;
  private final Object quorum;
  private final Connections connections;
  private final RaftMember member;
  private final Elections elections;
  private Object state;
  private boolean hearsLeader;
  private List<Long> voters = List.of();
  private long refreshedAt;

  Quorum(Reporter reporter, Object raftClient, Connections connections) {
    this.raftClient = raftClient;
    this.quorum = Members.QUORUM_STATE.get(raftClient);
    this.connections = connections;
    this.member = new RaftMember(reporter, GROUP);
    this.elections = new Elections(member);
  }

  boolean belongsTo(Object client) {
    return client == raftClient;
  }

  boolean isOnItsThread() {
    return Thread.currentThread() == thread;
  }

  /** Safe on any thread. */
  boolean hasLeader() {
    return member.hasLeader();
  }

  /** The set of voters changes without a transition. */
  void polled() {
    if (state == null || System.nanoTime() - refreshedAt > Reporter.SECOND) {
      refresh();
    }
    readCommitIndex();
  }

  /** Reads the role, the epoch, the leader and the voters. */
  void refresh() {
    refreshedAt = System.nanoTime();
    Object current = Members.EPOCH_STATE.get(quorum);
    Elections.Phase phase = Elections.Phase.of(current.getClass().getSimpleName());
    long epoch = Members.EPOCH.getLong(current);
    if (current != state) {
      state = current;
      hearsLeader = false;
      elections.enter(phase, epoch);
    }
    Collection<?> ids =
        (Collection<?>)
            Members.VOTER_IDS.get(Members.VOTER_SET.get(Members.CONTROL_STATE.get(quorum)));
    voters = ids.stream().map(id -> ((Number) id).longValue()).sorted().toList();
    RaftRole role =
        switch (phase) {
          case LEADER -> RaftRole.LEADER;
          case PRE_VOTE, ELECTION -> RaftRole.CANDIDATE;
          case FOLLOWER, WAITING ->
              Members.IS_VOTER.getBoolean(quorum) ? RaftRole.FOLLOWER : RaftRole.OBSERVER;
        };
    // After a failed pre-vote a server follows its last leader again, even a dead one.
    boolean hasLeader =
        phase == Elections.Phase.LEADER || (phase == Elections.Phase.FOLLOWER && hearsLeader);
    long leader = hasLeader ? Members.QUORUM_LEADER.getLong(quorum) : RaftStatus.NO_LEADER;
    member.update(new RaftStatus(role, epoch, leader, voters));
  }

  void voted(int voterId, boolean isGranted) {
    elections.voted(voterId, isGranted);
  }

  void proposed(Object records, long start) {
    for (Object batch : (Iterable<?>) Members.BATCHES.get(records)) {
      member.log().proposed(Members.LAST_OFFSET.getLong(batch));
      if (member.log().takeProbe(Members.TIMESTAMP.getLong(batch))) {
        member.log().proposedProbe(entryOf(batch), start, voters);
      }
    }
  }

  /** A commit does not wait for observers, so they record no copies. */
  void stored(Object records, long start) {
    if (!Members.IS_VOTER.getBoolean(quorum)) {
      return;
    }
    for (Object batch : (Iterable<?>) Members.BATCHES.get(records)) {
      if (member.log().takeProbe(Members.TIMESTAMP.getLong(batch))) {
        member.log().storedProbe(entryOf(batch), start);
      }
    }
  }

  private static LogEntry entryOf(Object batch) {
    long last = Members.LAST_OFFSET.getLong(batch);
    long count = last - Members.FIRST_OFFSET.getLong(batch) + 1;
    return new LogEntry(
        Members.BATCH_EPOCH.getLong(batch), last, count, Members.TIMESTAMP.getLong(batch));
  }

  /** A follower fetches the offset after its last one. */
  void acknowledged(Object replica, Object offset) {
    member
        .log()
        .acknowledged(Members.VOTER_ID.getLong(replica), Members.QUORUM_OFFSET.getLong(offset) - 1);
  }

  void readCommitIndex() {
    Optional<?> watermark = (Optional<?>) Members.QUORUM_WATERMARK.get(state);
    watermark.ifPresent(
        offset -> member.log().committed(Members.QUORUM_OFFSET.getLong(offset) - 1));
  }

  void flushed(long start) {
    member.log().flushed(start);
  }

  void received(Object response) {
    long peerId = Members.ADDRESS_ID.getLong(Members.RESPONSE_SOURCE.get(response));
    Object data = Members.RESPONSE_DATA.get(response);
    for (Accessor errorCode : ERROR_CODES) {
      // Bootstrap servers have negative ids.
      if (peerId >= 0 && errorCode.appliesTo(data)) {
        boolean isAnswer = errorCode.getLong(data) != BROKER_NOT_AVAILABLE;
        connections.quorumRequestEnded(peerId, isAnswer);
        if (isAnswer != hearsLeader
            && errorCode.equals(Members.FETCH_ERROR)
            && peerId == Members.QUORUM_LEADER.getLong(quorum)) {
          hearsLeader = isAnswer;
          refresh();
        }
      }
    }
  }
}
