package io.meshspan.diagnosis.detect.ring;

import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.Connectivity;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.diagnosis.vitals.ClusterReading;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.ring.PeerStatus;
import io.meshspan.store.node.MeshId;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Passes the spans of one ring to its detectors. */
public final class RingFaults {
  private static final String STATUS = SpanNames.REPLICATION_RING_STATUS;
  private static final String PEER_STATUS = SpanNames.REPLICATION_PEER_STATUS;

  private final Reporter reporter;
  private final Ring ring;
  private final Reachability reachability;
  private final CommitLogs commitLogs;
  private final PeerClocks clocks;
  private final SlowPeers slowPeers;
  private final FlappingNodes flaps;
  private final ExpiringHints hints;
  private final Schemas schemas;
  private final LostQuorums quorums;
  private final RingObserver notes;

  public RingFaults(MeshId mesh, Reporter reporter, Function<Ring, RingObserver> observers) {
    this.reporter = reporter;
    ring = new Ring(mesh);
    reachability = new Reachability(ring);
    commitLogs = new CommitLogs(reporter);
    clocks = new PeerClocks(ring, reporter);
    slowPeers = new SlowPeers(ring, reporter);
    flaps = new FlappingNodes(ring, reporter);
    hints = new ExpiringHints(ring, reporter);
    schemas = new Schemas(ring, reporter);
    quorums = new LostQuorums(ring, reporter);
    notes = observers.apply(ring);
  }

  public void onStatus(ReceivedSpan span) {
    ring.update(span)
        .ifPresent(
            node -> {
              commitLogs.onStatus(node);
              notes.onStatus(node);
            });
  }

  public void onPeerStatus(ReceivedSpan span) {
    PeerStatus status = PeerStatus.of(span.fields());
    Optional<RingNode> observer = ring.find(span.node().name());
    if (observer.isPresent()
        && !status.peer().isEmpty()
        && !status.peer().equals(span.node().name())) {
      PeerReport report = new PeerReport(observer.get(), span, status);
      clocks.add(report);
      slowPeers.add(report);
      hints.add(report);
      notes.add(report);
    }
  }

  public void onDiscovery(ReceivedSpan span) {
    flaps.onDiscovery(span);
  }

  public void evaluate(long now) {
    ring.removeRetired();
    reachability.evaluate(now);
    commitLogs.expire(now);
    clocks.evaluate(now);
    slowPeers.evaluate(now);
    flaps.evaluate(now);
    hints.evaluate(now);
    schemas.evaluate(now);
    quorums.evaluate(now);
    verify(KindNames.SLOW_DISK, STATUS, ring::healthByPeers, now);
    verify(KindNames.EXPIRING_HINTS, PEER_STATUS, ring::healthByPeers, now);
    verify(KindNames.CLOCK_SKEW, PEER_STATUS, clocks::healthOf, now);
    verify(KindNames.SLOW_REPLICA, PEER_STATUS, slowPeers::healthOf, now);
    verify(KindNames.DELAY, PEER_STATUS, slowPeers::healthOf, now);
    verify(KindNames.FLAPPING_NODE, SpanNames.MESH_NODE_DISCOVERY, ofNode(flaps::healthOf), now);
    verify(KindNames.SCHEMA_DISAGREEMENT, STATUS, ofNode(schemas::healthOf), now);
    verify(KindNames.LOST_QUORUM, STATUS, quorums::healthOf, now);
    notes.evaluate();
  }

  /** Other rules report some of these kinds too, from other spans. */
  private void verify(
      String kind, String span, BiFunction<FindingReport, Long, Health> check, long now) {
    reporter.verify(
        kind,
        span,
        open -> open.mesh().equals(ring.mesh) ? check.apply(open, now) : Health.UNKNOWN,
        now);
  }

  /** Asks the finding's node, while that is serving. */
  private BiFunction<FindingReport, Long, Health> ofNode(BiFunction<RingNode, Long, Health> check) {
    return (open, now) ->
        ring.find(open.subjects().get(0).text())
            .filter(node -> node.isServing(now))
            .map(node -> check.apply(node, now))
            .orElse(Health.UNKNOWN);
  }

  public boolean isEmpty() {
    return ring.isEmpty();
  }

  /** Returns empty if the node has reported no ring status. */
  Optional<Connectivity.Reported> reachabilityOf(Node node) {
    return ring.find(node.name()).map(any -> reachability);
  }

  ClusterReading read(long now) {
    return ring.read(quorums.isLost(now), now);
  }
}
