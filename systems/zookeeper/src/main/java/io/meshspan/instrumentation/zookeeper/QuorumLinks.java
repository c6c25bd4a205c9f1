package io.meshspan.instrumentation.zookeeper;

import io.meshspan.api.mesh.LinkChangeSpan;
import io.meshspan.api.mesh.LinkReason;
import io.meshspan.api.mesh.LinkState;
import io.meshspan.instrumentation.common.server.Interval;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.Reporter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reports {@code mesh.link_change}. Hooks on any thread note that something has arrived; the
 * reporter's thread looks at the server's connections, and gives them to each {@link Link}.
 */
final class QuorumLinks {
  /** How late the leader's ping may be. It sends two in a tick. */
  private static final long LATE_PING = 3 * Reporter.SECOND / 2;

  /** A reconfiguration closes all election connections, and servers may change roles meanwhile. */
  private static final long RECONFIGURATION = 10 * Reporter.SECOND;

  private final Peer peer;
  private final Map<Object, LearnerConnection> learners = new ConcurrentHashMap<>();
  private final Set<Long> recentVoters = ConcurrentHashMap.newKeySet();
  private volatile boolean hasLeaderPacket;

  private final Map<Long, Link> links = new HashMap<>();
  private final Interval repetition = new Interval(10 * Reporter.SECOND);
  private long lastRound = System.nanoTime();
  private long reconfiguredAt = lastRound - RECONFIGURATION;
  private Object membership;

  QuorumLinks(Peer peer) {
    this.peer = peer;
    this.membership = peer.membership();
  }

  void onLeaderPacket() {
    if (!hasLeaderPacket) { // a read is cheaper than a write
      hasLeaderPacket = true;
    }
  }

  /** Takes the {@code LearnerHandler} that this leader is about to ping. */
  void onPing(Object handler) {
    learners.computeIfAbsent(handler, any -> new LearnerConnection((Thread) handler)).onPing();
  }

  /** A message has arrived on an election connection. */
  void onVote(long serverId) {
    if (peer.members().contains(serverId)) {
      recentVoters.add(serverId);
    }
  }

  void report(NodeSpans spans, Phase phase) {
    long elapsed = spans.now() - lastRound;
    lastRound = spans.now();
    if (membership != peer.membership()) {
      membership = peer.membership();
      reconfiguredAt = lastRound;
    }
    Map<Long, Link.Quorum> connected = quorumConnections(phase);
    Set<Long> members = peer.members();
    List<Long> voters = peer.voters();
    members.forEach(id -> links.computeIfAbsent(id, any -> new Link()));
    links.remove(peer.id());
    boolean isRepeated = repetition.isDue(spans.now());
    links.forEach(
        (id, link) -> {
          Link.State before = link.state();
          Link.Election election = electionConnection(id);
          if (connected.containsKey(id)) {
            link.connected(connected.get(id), elapsed);
          } else {
            // An observer need not connect to the leader, but it is missed once it has.
            boolean isMissed = members.contains(id) && before != Link.State.UNUSED;
            boolean isWanted = voters.contains(id) || (isMissed && peer.isLeading());
            link.disconnected(isWanted ? needIn(phase) : Link.Need.NOTHING, election, elapsed);
          }
          if (link.state() != before || (isRepeated && before.isDown())) {
            spans.end(changeOf(spans, id, link.state()), spans.now());
          }
        });
    links
        .entrySet()
        .removeIf(
            each ->
                !members.contains(each.getKey()) && each.getValue().state() == Link.State.UNUSED);
  }

  private Map<Long, Link.Quorum> quorumConnections(Phase phase) {
    learners.values().removeIf(LearnerConnection::isClosed);
    boolean hasReceived = hasLeaderPacket;
    if (hasReceived) {
      hasLeaderPacket = false;
    }
    if (phase == Phase.ELECTION || phase == Phase.DISCOVERY) {
      return Map.of();
    }
    if (peer.isLeading()) {
      return learnerConnections();
    }
    // A snapshot is read without packets, and written to disk without reading.
    long patience =
        phase == Phase.BROADCAST ? peer.tickNanos() / 2 + LATE_PING : Link.Quorum.UNLIMITED;
    return Map.of(peer.masterId(), new Link.Quorum(hasReceived, patience));
  }

  /** A learner may connect again before the leader has given up its old connection. */
  private Map<Long, Link.Quorum> learnerConnections() {
    Map<Long, LearnerConnection> newest = new HashMap<>();
    for (LearnerConnection each : learners.values()) {
      if (each.isRegistered()) {
        newest.merge(each.learnerId(), each, (one, other) -> one.isNewerThan(other) ? one : other);
      }
    }
    Map<Long, Link.Quorum> connections = new HashMap<>();
    newest.forEach((id, connection) -> connections.put(id, connection.observe()));
    return connections;
  }

  private Link.Election electionConnection(long id) {
    if (recentVoters.remove(id)) {
      return Link.Election.ACTIVE;
    }
    if (peer.electionConnections().contains(id)) {
      return Link.Election.IDLE;
    }
    return lastRound - reconfiguredAt < RECONFIGURATION
        ? Link.Election.UNKNOWN
        : Link.Election.ABSENT;
  }

  private Link.Need needIn(Phase phase) {
    return switch (phase) {
      case ELECTION -> Link.Need.VOTE;
      case DISCOVERY -> Link.Need.CONNECTION;
      case SYNCHRONIZATION, BROADCAST ->
          peer.isLeading() ? Link.Need.CONNECTION : Link.Need.NOTHING;
    };
  }

  private static LinkChangeSpan changeOf(NodeSpans spans, long id, Link.State state) {
    LinkState reported =
        state.isDown() ? LinkState.DOWN : state == Link.State.UP ? LinkState.UP : LinkState.UNUSED;
    LinkChangeSpan span = spans.mesh(spans.now()).linkChange(spans.identity().nameOf(id), reported);
    if (state.isDown()) {
      span.linkReason(state == Link.State.CLOSED ? LinkReason.CLOSED : LinkReason.TIMED_OUT);
    }
    return span;
  }
}
