package io.meshspan.diagnosis.detect.ring;

import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.Connectivity;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.diagnosis.vitals.ClusterReading;
import io.meshspan.model.ring.PeerStatus;
import io.meshspan.store.node.MeshId;
import java.util.Optional;
import java.util.function.Function;

/** Passes the spans of one ring to its detectors. */
public final class RingFaults {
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
    ring = new Ring(mesh);
    reachability = new Reachability(ring);
    commitLogs = new CommitLogs(ring, reporter);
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
    commitLogs.evaluate(now);
    clocks.evaluate(now);
    slowPeers.evaluate(now);
    flaps.evaluate(now);
    hints.evaluate(now);
    schemas.evaluate(now);
    quorums.evaluate(now);
    notes.evaluate();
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
