package io.meshspan.diagnosis.ring;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.servers.ReceivedSpan;
import io.meshspan.model.ring.RingStatus;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The nodes of one mesh that report a ring status. Peers without an agent are only names. */
final class Ring {
  /** The most pairs of nodes that a detector follows. It ignores new ones beyond that. */
  static final int MAX_PAIRS = 10_000;

  final MeshId mesh;
  private final Map<String, RingNode> nodes = new TreeMap<>();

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

  Optional<RingNode> find(String name) {
    return Optional.ofNullable(nodes.get(name));
  }

  /** Returns the nodes whose opinions count. */
  List<RingNode> serving(long now) {
    return nodes.values().stream().filter(each -> each.isServing(now)).toList();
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
