package io.meshspan.instrumentation.zookeeper;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** A typed view of ZooKeeper's {@code QuorumPeer}. Any thread may read it; no method blocks. */
final class Peer {
  private final Object quorumPeer;

  Peer(Object quorumPeer) {
    this.quorumPeer = quorumPeer;
  }

  boolean is(Object other) {
    return quorumPeer == other;
  }

  long id() {
    return Fields.ID.getLong(quorumPeer);
  }

  boolean isRunning() {
    return Fields.IS_RUNNING.getBoolean(quorumPeer);
  }

  Phase phase() {
    return Phase.of(referent(Fields.ZAB_STATE.get(quorumPeer)));
  }

  /** Whether it was chosen as leader. It may not have established itself yet. */
  boolean isLeading() {
    return nameOf(Fields.STATE.get(quorumPeer)).equals("LEADING");
  }

  boolean isObserver() {
    return nameOf(Fields.LEARNER_TYPE.get(quorumPeer)).equals("OBSERVER");
  }

  /** The epoch of the last leader that it was synchronized with. */
  long epoch() {
    return Math.max(0, Fields.CURRENT_EPOCH.getLong(quorumPeer));
  }

  /** The highest epoch that a leader has proposed to it. */
  long acceptedEpoch() {
    return Math.max(0, Fields.ACCEPTED_EPOCH.getLong(quorumPeer));
  }

  /** The leader that it has chosen. Meaningless during an election. */
  long leaderId() {
    return Fields.VOTE_LEADER.getLong(Fields.VOTE.get(quorumPeer));
  }

  /** The server that it gets the log from. An observer may get it from a follower. */
  long masterId() {
    return Fields.MASTER_ID.getLong(quorumPeer);
  }

  /** An object that each reconfiguration replaces. */
  Object membership() {
    return Fields.MEMBERSHIP.get(quorumPeer);
  }

  List<Long> voters() {
    return idsOf(Fields.VOTERS.get(membership())).stream().sorted().toList();
  }

  /** The voters and the observers. */
  Set<Long> members() {
    return idsOf(Fields.MEMBERS.get(membership()));
  }

  /** The servers to which a connection between the election ports is open. */
  Set<Long> electionConnections() {
    Object manager = referent(Fields.CONNECTION_MANAGER.get(quorumPeer));
    return manager == null ? Set.of() : idsOf(Fields.ELECTION_CONNECTIONS.get(manager));
  }

  /** ZooKeeper's {@code Leader}; null unless it leads. */
  Object leader() {
    return Fields.LEADER.get(quorumPeer);
  }

  Object database() {
    return Fields.DATABASE.get(quorumPeer);
  }

  long tickNanos() {
    return TimeUnit.MILLISECONDS.toNanos(Fields.TICK_MILLIS.getLong(quorumPeer));
  }

  /** How long a new leader waits for a majority, in each step. */
  long initLimitNanos() {
    return tickNanos() * Fields.INIT_LIMIT.getLong(quorumPeer);
  }

  private static String nameOf(Object constant) {
    return ((Enum<?>) constant).name();
  }

  private static Object referent(Object reference) {
    return ((AtomicReference<?>) reference).get();
  }

  @SuppressWarnings("unchecked") // ZooKeeper keys all these maps by server id
  private static Set<Long> idsOf(Object map) {
    return ((Map<Long, ?>) map).keySet();
  }
}
