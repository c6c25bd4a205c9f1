package io.meshspan.instrumentation.zookeeper;

import io.meshspan.api.mesh.LinkChangeSpan;
import io.meshspan.api.mesh.LinkReason;
import io.meshspan.api.mesh.LinkState;
import io.meshspan.instrumentation.common.server.Interval;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.SpanReporter;
import io.meshspan.instrumentation.zookeeper.LinkStateMachine.ElectionConnection;
import io.meshspan.instrumentation.zookeeper.LinkStateMachine.Need;
import io.meshspan.instrumentation.zookeeper.LinkStateMachine.QuorumConnection;
import io.meshspan.instrumentation.zookeeper.LinkStateMachine.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reports {@code mesh.link_change}. Hooks on any thread record that a packet or a vote has arrived.
 * In each round, the reporter's thread reads the server's connections and updates each {@link
 * LinkStateMachine}.
 */
final class QuorumLinks {
  /** How late the leader's ping may be. The leader sends two per tick. */
  private static final long PING_TOLERANCE = 3 * SpanReporter.SECOND / 2;

  /** How long after a reconfiguration, which closes all election connections, none is expected. */
  private static final long RECONFIGURATION_GRACE = 10 * SpanReporter.SECOND;

  private final QuorumPeerView peer;
  private final SpanReporter reporter;
  private final Map<Object, LearnerConnection> learners = new ConcurrentHashMap<>();
  private final Set<Long> recentVoters = ConcurrentHashMap.newKeySet();
  private volatile boolean hasLeaderPacket;

  private final Map<Long, LinkStateMachine> links = new HashMap<>();
  private final Interval repeatInterval = new Interval(10 * SpanReporter.SECOND);
  private long lastRound;
  private long reconfiguredAt;
  private Object membership;

  QuorumLinks(QuorumPeerView peer, SpanReporter reporter) {
    this.peer = peer;
    this.reporter = reporter;
    this.lastRound = reporter.nanoTime();
    this.reconfiguredAt = lastRound - RECONFIGURATION_GRACE;
    this.membership = peer.membership();
  }

  void onLeaderPacket() {
    if (!hasLeaderPacket) { // a read is cheaper than a write
      hasLeaderPacket = true;
    }
  }

  /** {@code handler} is the {@code LearnerHandler} that this leader is about to ping. */
  void onPing(Object handler) {
    learners
        .computeIfAbsent(
            handler, any -> new LearnerConnection((Thread) handler, reporter.nanoTime()))
        .onPing();
  }

  /** Called when a message arrives on an election connection. */
  void onVote(long serverId) {
    if (peer.members().contains(serverId)) {
      recentVoters.add(serverId);
    }
  }

  void report(NodeSpans spans, ZabPhase phase) {
    long elapsed = spans.now() - lastRound;
    lastRound = spans.now();
    if (membership != peer.membership()) {
      membership = peer.membership();
      reconfiguredAt = lastRound;
    }
    Map<Long, QuorumConnection> connected = quorumConnections(phase);
    Set<Long> members = peer.members();
    List<String> voters = peer.voters();
    members.forEach(id -> links.computeIfAbsent(id, any -> new LinkStateMachine()));
    links.remove(peer.id());
    boolean isRepeatDue = repeatInterval.isDue(spans.now());
    links.forEach(
        (id, link) -> {
          State before = link.state();
          ElectionConnection election = electionConnection(id);
          if (connected.containsKey(id)) {
            link.connected(connected.get(id), elapsed);
          } else {
            // An observer may use another server, so its link counts only once it has connected.
            boolean wasInUse = members.contains(id) && before != State.UNUSED;
            boolean isNeeded = voters.contains(id.toString()) || (wasInUse && peer.isLeading());
            link.disconnected(isNeeded ? needIn(phase) : Need.NOTHING, election, elapsed);
          }
          if (link.state() != before || (isRepeatDue && before.isDown())) {
            spans.end(changeOf(spans, id, link.state()), spans.now());
          }
        });
    links
        .entrySet()
        .removeIf(
            each -> !members.contains(each.getKey()) && each.getValue().state() == State.UNUSED);
  }

  private Map<Long, QuorumConnection> quorumConnections(ZabPhase phase) {
    learners.values().removeIf(LearnerConnection::isClosed);
    boolean hasReceived = hasLeaderPacket;
    if (hasReceived) {
      hasLeaderPacket = false;
    }
    if (phase == ZabPhase.ELECTION || phase == ZabPhase.DISCOVERY) {
      return Map.of();
    }
    if (peer.isLeading()) {
      return learnerConnections();
    }
    // No timeout during synchronization: no packets are read while a snapshot is received or saved.
    long timeout =
        phase == ZabPhase.BROADCAST
            ? peer.tickNanos() / 2 + PING_TOLERANCE
            : QuorumConnection.NO_TIMEOUT;
    return Map.of(peer.masterId(), new QuorumConnection(hasReceived, timeout));
  }

  /** A learner may connect again before the leader has given up its old connection. */
  private Map<Long, QuorumConnection> learnerConnections() {
    Map<Long, LearnerConnection> newest = new HashMap<>();
    for (LearnerConnection each : learners.values()) {
      if (each.isRegistered()) {
        newest.merge(each.learnerId(), each, (one, other) -> one.isNewerThan(other) ? one : other);
      }
    }
    Map<Long, QuorumConnection> connections = new HashMap<>();
    newest.forEach((id, connection) -> connections.put(id, connection.observe()));
    return connections;
  }

  private ElectionConnection electionConnection(long id) {
    if (recentVoters.remove(id)) {
      return ElectionConnection.ACTIVE;
    }
    if (peer.electionConnections().contains(id)) {
      return ElectionConnection.IDLE;
    }
    return lastRound - reconfiguredAt < RECONFIGURATION_GRACE
        ? ElectionConnection.UNKNOWN
        : ElectionConnection.ABSENT;
  }

  private Need needIn(ZabPhase phase) {
    return switch (phase) {
      case ELECTION -> Need.VOTE;
      case DISCOVERY -> Need.CONNECTION;
      case SYNCHRONIZATION, BROADCAST -> peer.isLeading() ? Need.CONNECTION : Need.NOTHING;
    };
  }

  private static LinkChangeSpan changeOf(NodeSpans spans, long id, State state) {
    LinkState reported =
        state.isDown() ? LinkState.DOWN : state == State.UP ? LinkState.UP : LinkState.UNUSED;
    LinkChangeSpan span = spans.mesh(spans.now()).linkChange(spans.identity().nameOf(id), reported);
    if (state.isDown()) {
      span.linkReason(state == State.CLOSED ? LinkReason.CLOSED : LinkReason.TIMED_OUT);
    }
    return span;
  }
}
