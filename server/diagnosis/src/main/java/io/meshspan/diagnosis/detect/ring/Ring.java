package io.meshspan.diagnosis.detect.ring;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.diagnosis.vitals.ClusterReading;
import io.meshspan.diagnosis.vitals.Figure;
import io.meshspan.diagnosis.vitals.Figure.Level;
import io.meshspan.diagnosis.vitals.Figure.Name;
import io.meshspan.diagnosis.vitals.Vitals;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.ring.PeerOpinion;
import io.meshspan.model.ring.RingStatus;
import io.meshspan.store.node.MeshId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes of one mesh that report a ring status. Peers without an agent are only names. */
public final class Ring {
  /** The kind of finding that missed writes end in. */
  public static final String MISSED_WRITES = KindNames.EXPIRING_HINTS;

  /** The most pairs of nodes that a detector follows. It ignores new ones beyond that. */
  static final int MAX_PAIRS = 10_000;

  public final MeshId mesh;
  private final Map<String, RingNode> nodes = new HashMap<>();

  Ring(MeshId mesh) {
    this.mesh = mesh;
  }

  /** Returns empty if a newer status is known. */
  Optional<RingNode> update(ReceivedSpan span) {
    RingNode old = nodes.get(span.node().name());
    if (old != null && old.latest().isNewerThan(span.span(), span.at())) {
      return Optional.empty();
    }
    RingStatus status = RingStatus.of(span.fields());
    RingNode node =
        new RingNode(
            span,
            status,
            old != null && old.status().state().equals(status.state())
                ? old.stateSince()
                : span.at(),
            old != null && old.status().schemaVersion().equals(status.schemaVersion())
                ? old.schemaSince()
                : span.at());
    nodes.put(node.name(), node);
    return Optional.of(node);
  }

  public Optional<RingNode> find(String name) {
    return Optional.ofNullable(nodes.get(name));
  }

  /** Returns the nodes whose opinions count. */
  List<RingNode> serving(long now) {
    return nodes.values().stream()
        .filter(each -> each.isServing(now))
        .sorted(Comparator.comparing(RingNode::name))
        .toList();
  }

  Map<String, List<RingNode>> servingByDatacenter(long now) {
    return serving(now).stream()
        .collect(
            Collectors.groupingBy(
                each -> each.status().datacenter(), TreeMap::new, Collectors.toList()));
  }

  /** Tests the serving nodes. This spares the detectors their work while the ring is healthy. */
  Optional<RingStatus> anyStatus(Predicate<RingStatus> condition, long now) {
    for (RingNode each : nodes.values()) {
      if (condition.test(each.status()) && each.isServing(now)) {
        return Optional.of(each.status());
      }
    }
    return Optional.empty();
  }

  /** Counts the nodes that are up. One without an agent is up unless most others say otherwise. */
  ClusterReading read(boolean lacksQuorum, long now) {
    List<RingNode> recent =
        nodes.values().stream().filter(it -> it.latest().isRecent(now)).toList();
    Map<String, Integer> missed = new HashMap<>();
    Set<String> stopped = new HashSet<>();
    for (RingNode each : recent) {
      each.status()
          .opinions()
          .forEach(
              (peer, opinion) -> {
                missed.merge(peer, 1, Integer::sum);
                if (opinion == PeerOpinion.STOPPED) {
                  stopped.add(peer);
                }
              });
    }
    missed.values().removeIf(count -> 2 * count <= recent.size());
    Set<String> away = new HashSet<>(missed.keySet());
    for (RingNode each : nodes.values()) {
      if (each.node().state().isMissing()) {
        away.add(each.name());
      } else if (!each.node().isUp() || !each.status().isNormal()) {
        away.add(each.name());
        stopped.add(each.name());
      }
    }
    long total =
        Math.max(
            Stream.concat(nodes.keySet().stream(), away.stream()).distinct().count(),
            recent.stream().mapToLong(each -> each.status().peerCount() + 1).max().orElse(0));
    long up = total - away.size();
    long lost = away.stream().filter(name -> !stopped.contains(name)).count();
    Figure figure =
        recent.isEmpty()
            ? Figure.unknown(Name.NODES_UP)
            : Figure.members(Name.NODES_UP, up, lost, total, "node")
                .when(up == 0, Level.ABNORMAL, "No node is serving")
                .when(lacksQuorum, Level.OUTAGE, "No quorum");
    return new ClusterReading(
        mesh,
        Vitals.Type.RING,
        nodes.values().stream().map(RingNode::node).toList(),
        List.of(figure));
  }

  /**
   * Peers report a fault only while it lasts. Their silence shows its end if those that reported it
   * are serving, and reach the finding's nodes.
   */
  Health healthByPeers(FindingReport open, long now) {
    List<RingNode> observers =
        open.evidence().stream()
            .flatMap(each -> find(each.node()).stream())
            .filter(each -> each.isServing(now))
            .toList();
    List<String> names = open.findingKey().nodes().toList();
    return Health.ofAll(observers.stream().map(each -> each.healthOf(names)));
  }

  int size() {
    return nodes.size();
  }

  FindingKey keyOf(String kind, String node) {
    return FindingKey.of(mesh, kind, new Subject.OfNode(node, true));
  }

  void removeRetired() {
    nodes.values().removeIf(each -> each.node().isRetired());
  }

  boolean isEmpty() {
    return nodes.isEmpty();
  }
}
