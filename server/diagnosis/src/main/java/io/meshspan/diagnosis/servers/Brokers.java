package io.meshspan.diagnosis.servers;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.node.NodeState;
import io.meshspan.diagnosis.node.Nodes;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.verdict.Reporter;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the nodes of one Kafka cluster say of its brokers. A broker may have no agent, and so no
 * node.
 */
final class Brokers {
  /** More names than this are not brokers. */
  static final int MAX_BROKERS = 2000;

  /** Nodes repeat a fenced state every ten seconds. */
  private static final long STATE_IS_KEPT = 35 * SECOND;

  /** After a broker is back, its own and its peers' reports still speak of its absence. */
  private static final long AFTERMATH = 5 * SECOND;

  private final Nodes nodes;
  private final Reporter reporter;
  private final MeshId mesh;
  private final Map<Node, Latest> statuses = new LinkedHashMap<>();
  private final Map<String, Fencing> fenced = new TreeMap<>();
  private Node anyNode;

  /** The first and the latest report that a broker is fenced. */
  record Fencing(Latest first, Latest last) {}

  Brokers(Nodes nodes, Reporter reporter, Node first) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.mesh = first.mesh();
    this.anyNode = first;
  }

  void onStatus(Span span, Node node, long now) {
    anyNode = node;
    statuses.merge(
        node, new Latest(node, span, now), (old, next) -> old.isNewerThan(span, now) ? old : next);
  }

  void onBrokerChange(Span span, Node node, long now) {
    anyNode = node;
    String name = nameIn(span, "replication.broker.id");
    Latest report = new Latest(node, span, now);
    if (!Attributes.text(span, "replication.broker.state").equals("fenced")) {
      Fencing ended = fenced.get(name);
      if (ended != null && !ended.first().isNewerThan(span, now)) {
        fenced.remove(name);
        reporter.end(topic("fenced-broker", name), span.endEpochNanos());
      }
    } else if (!name.isEmpty() && fenced.size() < MAX_BROKERS) {
      fenced.merge(
          name, new Fencing(report, report), (old, one) -> new Fencing(old.first(), report));
    }
  }

  static String nameIn(Span span, String key) {
    return Texts.shortened(Attributes.text(span, key), 200);
  }

  /** Drops what is out of date. Returns false once the cluster is gone. */
  boolean update(long now) {
    statuses.keySet().removeIf(Node::isRetired);
    fenced.values().removeIf(each -> now - each.last().at() > STATE_IS_KEPT);
    return !statuses.isEmpty() || !fenced.isEmpty();
  }

  List<Latest> currentStatuses(long now) {
    return statuses.values().stream().filter(each -> each.isCurrent(now)).toList();
  }

  Map<String, Fencing> fenced() {
    return fenced;
  }

  Optional<Node> node(String name) {
    return nodes.find(anyNode, name);
  }

  /** Whether a broker has announced its stop, or has just started. */
  boolean isRestarting(String name, long now) {
    return node(name)
        .filter(node -> node.state() == NodeState.LEFT || (node.isUp() && !node.isSettled(now)))
        .isPresent();
  }

  /** Whether something else is known to be wrong with a broker. */
  boolean hasOwnFault(String name, long now) {
    return fenced.containsKey(name)
        || node(name)
            .filter(
                node ->
                    !node.isSettled(now)
                        || !node.isSending(now)
                        || now - node.steadyAt() < AFTERMATH
                        || isReported(node))
            .isPresent();
  }

  private boolean isReported(Node node) {
    return Stream.of("slow-disk", "partition", "lost-leader")
        .map(node::topic)
        .anyMatch(reporter::isOpen);
  }

  Topic topic(String kind, String broker) {
    return Topic.of(mesh, kind, new Subject.OfNode(broker, true));
  }

  Topic topic(String kind) {
    return Topic.of(mesh, kind, Subject.Whole.MESH);
  }
}
