package io.meshspan.instrumentation.kafka;

import io.meshspan.api.raft.RaftProtocol;
import io.meshspan.api.raft.RaftRole;
import io.meshspan.instrumentation.common.hooks.Accessor;
import io.meshspan.instrumentation.common.server.LogEntry;
import io.meshspan.instrumentation.common.server.RaftGroupDescriptor;
import io.meshspan.instrumentation.common.server.RaftMember;
import io.meshspan.instrumentation.common.server.RaftStatus;
import io.meshspan.instrumentation.common.server.SpanReporter;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Traces this node's role, elections and log in KRaft. Kafka's Raft state is not thread-safe, so
 * this class reads it only on the Raft thread.
 */
final class KRaftQuorum {
  private static final RaftGroupDescriptor GROUP =
      new RaftGroupDescriptor(RaftProtocol.KRAFT, "metadata", /* observesAllVotes= */ true);

  /** The error code that Kafka's network channel reports for a request without a response. */
  private static final int BROKER_NOT_AVAILABLE = 8;

  /** The error code that it reports if the handshake has failed. */
  private static final int NETWORK_EXCEPTION = 13;

  private static final List<Accessor> ERROR_CODES =
      List.of(
          KafkaAccessors.FETCH_ERROR, KafkaAccessors.VOTE_ERROR, KafkaAccessors.BEGIN_EPOCH_ERROR);

  private final Thread thread = Thread.currentThread();
  private final SpanReporter reporter;
  private final Object raftClient;
  private final Object quorum;
  private final KafkaConnections connections;
  private final RaftMember member;
  private final KRaftElections elections;
  private Object state;
  private boolean isLeaderResponding;
  private List<String> voters = List.of();
  private long refreshedAt;

  KRaftQuorum(SpanReporter reporter, Object raftClient, KafkaConnections connections) {
    this.reporter = reporter;
    this.raftClient = raftClient;
    this.quorum = KafkaAccessors.QUORUM_STATE.get(raftClient);
    this.connections = connections;
    this.member = new RaftMember(reporter, GROUP);
    this.elections = new KRaftElections(member);
  }

  boolean belongsTo(Object client) {
    return client == raftClient;
  }

  boolean isOnRaftThread() {
    return Thread.currentThread() == thread;
  }

  /** Safe on any thread. */
  boolean hasLeader() {
    return member.hasLeader();
  }

  /** Refreshes the status once a second, since the voters can change without a transition. */
  void polled() {
    if (state == null || reporter.nanoTime() - refreshedAt > SpanReporter.SECOND) {
      refresh();
    }
    readCommitIndex();
  }

  /** Reads the role, the epoch, the leader and the voters. */
  void refresh() {
    refreshedAt = reporter.nanoTime();
    Object current = KafkaAccessors.EPOCH_STATE.get(quorum);
    KRaftElections.Phase phase = KRaftElections.Phase.of(current.getClass().getSimpleName());
    long epoch = KafkaAccessors.EPOCH.getLong(current);
    if (current != state) {
      state = current;
      isLeaderResponding = false;
      elections.enter(phase, epoch);
    }
    Collection<?> ids =
        (Collection<?>)
            KafkaAccessors.VOTER_IDS.get(
                KafkaAccessors.VOTER_SET.get(KafkaAccessors.CONTROL_STATE.get(quorum)));
    voters = ids.stream().map(Object::toString).sorted().toList();
    RaftRole role =
        switch (phase) {
          case LEADER -> RaftRole.LEADER;
          case PRE_VOTE, ELECTION -> RaftRole.CANDIDATE;
          case FOLLOWER, WAITING ->
              KafkaAccessors.IS_VOTER.getBoolean(quorum) ? RaftRole.FOLLOWER : RaftRole.OBSERVER;
        };
    // After a failed pre-vote a server follows its last leader again, even a dead one.
    boolean hasLeader =
        phase == KRaftElections.Phase.LEADER
            || (phase == KRaftElections.Phase.FOLLOWER && isLeaderResponding);
    long leaderId = hasLeader ? KafkaAccessors.QUORUM_LEADER.getLong(quorum) : -1;
    String leader = leaderId < 0 ? null : Long.toString(leaderId);
    member.update(new RaftStatus(role, epoch, leader, voters));
  }

  void voted(int voterId, boolean isGranted) {
    elections.voted(voterId, isGranted);
  }

  void proposed(Object records, long start) {
    for (Object batch : (Iterable<?>) KafkaAccessors.BATCHES.get(records)) {
      member.log().proposed(KafkaAccessors.LAST_OFFSET.getLong(batch));
      if (member.log().takeProbe(KafkaAccessors.TIMESTAMP.getLong(batch))) {
        member.log().probeProposed(entryOf(batch), start, voters);
      }
    }
  }

  /** Observers record no replication spans, because a commit does not wait for them. */
  void stored(Object records, long start) {
    if (!KafkaAccessors.IS_VOTER.getBoolean(quorum)) {
      return;
    }
    for (Object batch : (Iterable<?>) KafkaAccessors.BATCHES.get(records)) {
      if (member.log().takeProbe(KafkaAccessors.TIMESTAMP.getLong(batch))) {
        member.log().probeStored(entryOf(batch), start);
      }
    }
  }

  private static LogEntry entryOf(Object batch) {
    long last = KafkaAccessors.LAST_OFFSET.getLong(batch);
    long count = last - KafkaAccessors.FIRST_OFFSET.getLong(batch) + 1;
    return new LogEntry(
        KafkaAccessors.BATCH_EPOCH.getLong(batch),
        last,
        count,
        KafkaAccessors.TIMESTAMP.getLong(batch));
  }

  /** A follower fetches the offset after its last one. */
  void acknowledged(Object replica, Object offset) {
    if (member.log().hasProbes()) {
      String followerId = KafkaAccessors.VOTER_ID.get(replica).toString();
      member.log().acknowledged(followerId, KafkaAccessors.QUORUM_OFFSET.getLong(offset) - 1);
    }
  }

  void readCommitIndex() {
    Optional<?> watermark = (Optional<?>) KafkaAccessors.QUORUM_WATERMARK.get(state);
    if (watermark.isPresent()) {
      member.log().committed(KafkaAccessors.QUORUM_OFFSET.getLong(watermark.get()) - 1);
    }
  }

  void flushed(long start) {
    member.log().flushed(start);
  }

  void received(Object response) {
    long peerId = KafkaAccessors.ADDRESS_ID.getLong(KafkaAccessors.RESPONSE_SOURCE.get(response));
    Object data = KafkaAccessors.RESPONSE_DATA.get(response);
    for (Accessor errorCode : ERROR_CODES) {
      // Bootstrap servers have negative ids.
      if (peerId >= 0 && errorCode.appliesTo(data)) {
        long code = errorCode.getLong(data);
        boolean isAnswer = code != BROKER_NOT_AVAILABLE && code != NETWORK_EXCEPTION;
        connections.quorumRequestEnded(peerId, isAnswer);
        if (isAnswer != isLeaderResponding
            && errorCode.equals(KafkaAccessors.FETCH_ERROR)
            && peerId == KafkaAccessors.QUORUM_LEADER.getLong(quorum)) {
          isLeaderResponding = isAnswer;
          refresh();
        }
      }
    }
  }
}
