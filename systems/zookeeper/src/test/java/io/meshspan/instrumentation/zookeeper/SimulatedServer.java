package io.meshspan.instrumentation.zookeeper;

import io.meshspan.instrumentation.common.hooks.StandIn;
import io.meshspan.instrumentation.common.hooks.StandIns;
import io.meshspan.instrumentation.common.server.SimulatedNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Calls the hooks as a {@code QuorumPeer} does. It is server 1 of the voters 1, 2 and 3, and starts
 * in an election after epoch 4. Its tick is 2 s, and its init limit 10 s.
 */
final class SimulatedServer {
  static final StandIns ZOOKEEPER = new StandIns(ZkAccessors.class);

  /** The hooks read ZooKeeper's enum constants by name. */
  enum Constant {
    LOOKING,
    FOLLOWING,
    LEADING,
    PARTICIPANT,
    OBSERVER,
    NONE,
    DIFF,
    SNAP,
    TRUNC
  }

  final SimulatedNode node = new SimulatedNode("zookeeper", "1");
  final TracedServer hooks;
  final StandIn leader =
      ZOOKEEPER.with(ZkAccessors.LAST_PROPOSED, 0L).with(ZkAccessors.LAST_COMMITTED, 0L);
  final StandIn database = ZOOKEEPER.with(ZkAccessors.LAST_APPLIED, 0L);
  final StandIn peer =
      ZOOKEEPER
          .with(ZkAccessors.ID, 1L)
          .with(ZkAccessors.IS_RUNNING, true)
          .with(ZkAccessors.LEARNER_TYPE, Constant.PARTICIPANT)
          .with(ZkAccessors.CURRENT_EPOCH, 4L)
          .with(ZkAccessors.ACCEPTED_EPOCH, 4L)
          .with(ZkAccessors.TICK_MILLIS, 2000)
          .with(ZkAccessors.INIT_LIMIT, 5)
          .with(ZkAccessors.LEADER, leader)
          .with(ZkAccessors.DATABASE, database);

  SimulatedServer() {
    reconfigure(List.of(1L, 2L, 3L), List.of());
    setElectionConnections(2L, 3L);
    hooks = new TracedServer(new QuorumPeerView(peer), node.reporter());
    startElection();
  }

  static long zxid(long epoch, long counter) {
    return epoch << 32 | counter;
  }

  /** The {@code TxnHeader} of a client's write, with the current time. */
  StandIn header(long zxid) {
    return ZOOKEEPER
        .with(ZkAccessors.ZXID, zxid)
        .with(ZkAccessors.TIME, node.epochMillis())
        .with(ZkAccessors.TYPE, 5)
        .with(ZkAccessors.CXID, 1);
  }

  void reconfigure(List<Long> voters, List<Long> observers) {
    peer.with(
        ZkAccessors.MEMBERSHIP,
        ZOOKEEPER
            .with(ZkAccessors.VOTERS, byId(voters.stream()))
            .with(ZkAccessors.MEMBERS, byId(Stream.concat(voters.stream(), observers.stream()))));
  }

  void setElectionConnections(Long... ids) {
    peer.with(
        ZkAccessors.CONNECTION_MANAGER,
        new AtomicReference<>(
            ZOOKEEPER.with(ZkAccessors.ELECTION_CONNECTIONS, byId(Stream.of(ids)))));
  }

  private static Map<Long, Long> byId(Stream<Long> ids) {
    return ids.collect(Collectors.toMap(id -> id, id -> id));
  }

  void enter(ZabPhase phase) {
    peer.with(ZkAccessors.ZAB_STATE, new AtomicReference<>(phase));
    hooks.onPhaseChange(phase);
  }

  void startElection() {
    peer.with(ZkAccessors.STATE, Constant.LOOKING);
    enter(ZabPhase.ELECTION);
  }

  /** Leader election chooses this server with these votes. */
  void beElectedBy(Long... voters) {
    hooks.elections.onChosen(
        ZOOKEEPER.with(
            ZkAccessors.VOTE_SETS,
            List.of(ZOOKEEPER.with(ZkAccessors.VOTE_SET_IDS, Set.of(voters)))));
    beAppointed();
  }

  /** Starts to lead without votes, as after a reconfiguration. */
  void beAppointed() {
    peer.with(ZkAccessors.STATE, Constant.LEADING);
    enter(ZabPhase.DISCOVERY);
  }

  void connectTo(long leaderId) {
    peer.with(ZkAccessors.STATE, Constant.FOLLOWING)
        .with(ZkAccessors.VOTE, ZOOKEEPER.with(ZkAccessors.VOTE_LEADER, leaderId))
        .with(ZkAccessors.MASTER_ID, leaderId);
    enter(ZabPhase.DISCOVERY);
  }

  void synchronize(long epoch) {
    peer.with(ZkAccessors.ACCEPTED_EPOCH, epoch);
    enter(ZabPhase.SYNCHRONIZATION);
  }

  void serve(long epoch) {
    peer.with(ZkAccessors.CURRENT_EPOCH, epoch);
    enter(ZabPhase.BROADCAST);
  }

  void lead(long epoch) {
    beElectedBy(1L, 2L);
    synchronize(epoch);
    serve(epoch);
  }

  void follow(long leaderId, long epoch) {
    connectTo(leaderId);
    synchronize(epoch);
    serve(epoch);
  }
}
