package io.meshspan.instrumentation.cassandra;

import static io.meshspan.instrumentation.common.server.SpanReporter.ROUND;
import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.api.replication.RingState;
import io.meshspan.api.replication.RingStatusSpan;
import io.meshspan.instrumentation.common.server.Interval;
import io.meshspan.instrumentation.common.server.NodeSpans;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reports the node and its peers, in a number of spans that does not grow with the peers. Only for
 * the reporter's thread.
 */
final class RingReports {
  private static final int MAX_LINKS_PER_ROUND = 4;
  private static final int MAX_PEER_STATUSES = 4;

  /** A longer gap between rounds means that this node was paused. */
  private static final long PAUSE = 3 * ROUND;

  /** The time that the node needs to read the answers that arrived during a pause. */
  private static final long AFTER_PAUSE = 2 * SECOND;

  private final SyncTimer syncs;
  private final CompactionSpace compactions;
  private final Map<String, Peer> peers = new TreeMap<>();
  private final Interval statusInterval = new Interval(SECOND);
  private final Interval stopInterval = new Interval(20 * SECOND);
  private final CounterGrowth failedRequests = new CounterGrowth();
  private final CounterGrowth droppedWrites = new CounterGrowth();
  private boolean hasStarted;
  private long lastRound;
  private long resumedAt;

  RingReports(SyncTimer syncs, CompactionSpace compactions) {
    this.syncs = syncs;
    this.compactions = compactions;
  }

  void report(
      NodeSpans spans,
      NodeReading node,
      Collection<PeerReading> readings,
      List<String> unavailableKeyspaces) {
    long now = spans.now();
    resumedAt = !hasStarted || now - lastRound > PAUSE ? now : resumedAt;
    hasStarted = true;
    lastRound = now;
    if (node.state() == RingState.STOPPED || node.state() == RingState.LEFT) {
      peers.values().forEach(peer -> peer.link.release());
      // A drained node may be killed at any time. A stop counts only for a while, so it is
      // repeated.
      if (stopInterval.isDue(now)) {
        spans.end(spans.mesh(now).nodeStop(spans.identity().name()), now);
      }
    } else {
      updatePeers(spans, readings);
    }
    reportLinks(spans);
    if (statusInterval.isDue(now)) {
      reportStatus(spans, node, unavailableKeyspaces);
      peers.values().stream()
          .filter(Peer::needsStatus)
          .sorted(Comparator.comparingLong(Peer::priority).reversed())
          .limit(MAX_PEER_STATUSES)
          .forEach(peer -> peer.reportStatus(spans));
      peers.values().forEach(Peer::endSecond);
    }
  }

  /** Returns the ids of the peers that do not answer. The value is true if that is unexpected. */
  Map<String, Boolean> missingPeers() {
    Map<String, Boolean> missing = new HashMap<>();
    peers.forEach(
        (id, peer) -> {
          if (!peer.isAnswering()) {
            missing.put(id, peer.isExpected());
          }
        });
    return missing;
  }

  private void updatePeers(NodeSpans spans, Collection<PeerReading> readings) {
    MembershipChanges changes = new MembershipChanges(spans);
    Set<String> removed = new HashSet<>(peers.keySet());
    for (PeerReading reading : readings) {
      removed.remove(reading.id());
      peers
          .computeIfAbsent(reading.id(), id -> new Peer(spans.identity().nameOf(id)))
          .update(reading, changes, spans.now() - resumedAt >= AFTER_PAUSE, spans.now());
    }
    removed.forEach(id -> peers.get(id).remove(changes));
    changes.end();
  }

  /** Changes come before repetitions. What exceeds the limit waits for the next round. */
  private void reportLinks(NodeSpans spans) {
    peers.values().stream()
        .filter(peer -> peer.link.hasChanged() || peer.link.isRepeatDue(spans.now()))
        .sorted(Comparator.comparing(peer -> !peer.link.hasChanged()))
        .limit(MAX_LINKS_PER_ROUND)
        .forEach(peer -> peer.link.report(spans, peer.name));
    peers
        .values()
        .removeIf(peer -> peer.membership() == Peer.Membership.REMOVED && !peer.link.hasChanged());
  }

  private void reportStatus(NodeSpans spans, NodeReading node, List<String> unavailableKeyspaces) {
    RingStatusSpan span =
        spans
            .replication(spans.now())
            .ringStatus(node.state(), node.datacenter(), node.rack())
            .address(node.address())
            .schemaVersion(node.schemaVersion())
            .peerCount(peers.size())
            .usualWait(usualWait() / 1e9)
            .failedRequests(failedRequests.update(node.failedRequests()).take())
            .droppedWrites(droppedWrites.update(node.droppedWrites()).take())
            .blockedWrites(node.blockedWrites())
            .syncTime(syncs.takeLongest(resumedAt, spans.now()) / 1e9);
    listPeers(
        peer ->
            peer.membership() == Peer.Membership.LOST
                || peer.membership() == Peer.Membership.NOT_SEEN,
        span::downPeers);
    listPeers(peer -> peer.membership() == Peer.Membership.STOPPED, span::stoppedPeers);
    listPeers(
        peer -> peer.membership() == Peer.Membership.UP && peer.link.isDown(), span::silentPeers);
    if (node.state() == RingState.NORMAL && !unavailableKeyspaces.isEmpty()) {
      span.unavailableKeyspaces(unavailableKeyspaces);
    }
    compactions.addTo(span);
    spans.end(span, spans.now());
  }

  private void listPeers(Predicate<Peer> which, Consumer<List<String>> attribute) {
    List<String> names = peers.values().stream().filter(which).map(peer -> peer.name).toList();
    if (!names.isEmpty()) {
      attribute.accept(names);
    }
  }

  private long usualWait() {
    long[] waits =
        peers.values().stream()
            .filter(peer -> peer.isAnswering() && peer.isLocal())
            .mapToLong(Peer::longestWait)
            .sorted()
            .toArray();
    return waits.length == 0 ? 0 : waits[(waits.length - 1) / 2];
  }
}
