package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.REPLICATION_BROKER_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_BROKER_STATE;
import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_ACTIVE;
import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_FENCED;
import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_MISSING;
import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_STARTING;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.replication.ClusterSnapshot;
import io.meshspan.model.systems.TracedSystem.ReplicationWords;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The brokers of one cluster, as its nodes report them. {@link #node} finds only those with the
 * agent. The others are known from the spans of their peers, or of a watcher.
 */
final class Brokers {
  /** Bounds the memory that malformed spans can use. */
  static final int MAX_BROKERS = 2000;

  /** Nodes repeat a fenced state every ten seconds. */
  private static final long FENCED_STATE_TIMEOUT = 35 * SECOND;

  /** For this long after a broker's return, statuses still reflect its absence. */
  private static final long RECOVERY_TIME = 5 * SECOND;

  private final Nodes nodes;
  private final Reporter reporter;
  private final MeshId mesh;
  private final Map<Node, ReceivedStatus> statuses = new LinkedHashMap<>();
  private final Map<String, Fencing> fenced = new TreeMap<>();
  private final Set<String> announcedStops = new HashSet<>();
  private Node anyNode;

  /** The first and the latest report that a broker is fenced or missing. */
  record Fencing(ReceivedSpan first, ReceivedSpan last) {
    boolean isOver(long now) {
      boolean isWatched = last.node().isWatched() && !last.node().isRetired();
      return isWatched ? last.node().isUp() : now - last.at() > FENCED_STATE_TIMEOUT;
    }
  }

  Brokers(Nodes nodes, Reporter reporter, Node first) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.mesh = first.mesh();
    this.anyNode = first;
  }

  void onStatus(Span span, Node node, long now) {
    anyNode = node;
    statuses.merge(
        node,
        ReceivedStatus.of(new ReceivedSpan(node, span, now)),
        (old, next) -> old.source().isNewerThan(span, now) ? old : next);
  }

  void onBrokerChange(Span span, Node node, long now) {
    anyNode = node;
    String name = nameIn(span, REPLICATION_BROKER_ID);
    ReceivedSpan report = new ReceivedSpan(node, span, now);
    boolean isMissing = isIn(REPLICATION_BROKER_STATE_MISSING, report);
    if (isMissing && (announcedStops.contains(name) || hasLeft(name))) {
      announcedStops.add(name); // a node that has left is soon forgotten
    } else if (!isMissing && !isIn(REPLICATION_BROKER_STATE_FENCED, report)) {
      announcedStops.remove(name);
      Fencing ended = fenced.get(name);
      if (ended != null && !ended.first().isNewerThan(span, now)) {
        fenced.remove(name);
      }
      if (!fenced.containsKey(name)) {
        reporter.answer(findingKey(KindNames.FENCED_BROKER, name), healthAfter(report), now);
      }
    } else if (!name.isEmpty()
        && (fenced.containsKey(name) || reporter.admits(fenced.size(), MAX_BROKERS))) {
      fenced.merge(
          name, new Fencing(report, report), (old, one) -> new Fencing(old.first(), report));
    }
  }

  /** A broker that starts or stops is still out of service. */
  private static Health healthAfter(ReceivedSpan change) {
    if (isIn(EnumValues.REPLICATION_BROKER_STATE_UNREGISTERED, change)) {
      return Health.GONE;
    }
    return isActive(change) ? Health.recovered(change.at(), change.end()) : Health.UNKNOWN;
  }

  static String nameIn(Span span, String key) {
    return Texts.shortened(Attributes.text(span, key), 200);
  }

  /** Removes retired nodes and expired fencings. Returns false once the cluster is gone. */
  boolean update(long now) {
    statuses.keySet().removeIf(Node::isRetired);
    fenced.values().removeIf(each -> each.isOver(now));
    return !statuses.isEmpty() || !fenced.isEmpty();
  }

  /** Returns an empty snapshot of a healthy cluster, which saves most of an evaluation's time. */
  ClusterSnapshot<ReceivedStatus> snapshot(long now) {
    if (fenced.isEmpty() && statuses.values().stream().allMatch(ReceivedStatus::isHealthy)) {
      return new ClusterSnapshot<>(List.of(), name -> true);
    }
    return current(now);
  }

  ClusterSnapshot<ReceivedStatus> current(long now) {
    return new ClusterSnapshot<>(
        statuses.values().stream().filter(each -> each.source().isCurrent(now)).toList(),
        name -> !fenced.containsKey(name));
  }

  /** The latest status of each node, however old it is. */
  Collection<ReceivedStatus> statuses() {
    return statuses.values();
  }

  /** The nodes that have reported a status, or a broker's state. */
  List<Node> reporters() {
    return Stream.concat(statuses.keySet().stream(), Stream.of(anyNode)).toList();
  }

  ReplicationWords words() {
    return ReplicationWords.ofNode(anyNode.name());
  }

  Map<String, Fencing> fenced() {
    return fenced;
  }

  Optional<Node> node(String name) {
    return nodes.find(anyNode, name);
  }

  boolean hasLeft(String name) {
    return node(name).filter(node -> node.state() == NodeState.LEFT).isPresent();
  }

  /** Whether the cluster has taken a broker's partitions from it. */
  boolean isOutOfService(String name) {
    return fenced.containsKey(name)
        || hasLeft(name)
        || statuses.keySet().stream()
            .anyMatch(it -> it.isWatched() && it.name().equals(name) && !it.isUp());
  }

  /** The health of a broker that sends no status. */
  Health unseen(String name) {
    return nodes.healthOf(mesh, name, any -> Health.UNKNOWN);
  }

  /** Whether a broker has announced its stop, or has just started. */
  boolean isRestarting(String name, long now) {
    return node(name)
        .filter(node -> node.state() == NodeState.LEFT || (node.isUp() && !node.isPastStartup(now)))
        .isPresent();
  }

  /** Whether a broker runs, and has not joined the cluster yet, as while it recovers its logs. */
  boolean isStarting(String name, long now) {
    return node(name).filter(node -> node.isSending(now)).isPresent()
        && statusOf(name, now)
            .filter(each -> !isIn(REPLICATION_BROKER_STATE_STARTING, each))
            .isEmpty();
  }

  /** Whether a broker is active, and its process is older than this. False if that is unknown. */
  boolean hasRunFor(String name, long nanos, long now) {
    return statusOf(name, now)
        .filter(each -> isIn(REPLICATION_BROKER_STATE_ACTIVE, each))
        .filter(each -> uptimeAt(each.span()) > nanos)
        .isPresent();
  }

  private Optional<ReceivedSpan> statusOf(String name, long now) {
    return node(name)
        .map(statuses::get)
        .map(ReceivedStatus::source)
        .filter(each -> each.isCurrent(now));
  }

  /** A status need not have a state. */
  static boolean isActive(ReceivedSpan status) {
    return isIn(REPLICATION_BROKER_STATE_ACTIVE, status) || isIn("", status);
  }

  static boolean isIn(String state, ReceivedSpan status) {
    return Attributes.text(status.span(), REPLICATION_BROKER_STATE).equals(state);
  }

  private static long uptimeAt(Span span) {
    String start = Attributes.text(span.resource().attributes(), "process.creation.time");
    try {
      return span.endEpochNanos() - ChronoUnit.NANOS.between(Instant.EPOCH, Instant.parse(start));
    } catch (DateTimeException | ArithmeticException e) {
      return 0;
    }
  }

  /** Whether a broker is fenced, restarting or silent, or has a finding that explains its lag. */
  boolean hasOwnFault(String name, long now) {
    return fenced.containsKey(name)
        || node(name)
            .filter(
                node ->
                    !node.isPastStartup(now)
                        || !node.isSending(now)
                        || now - node.steadyAt() < RECOVERY_TIME
                        || isReported(node))
            .isPresent();
  }

  private boolean isReported(Node node) {
    return reporter.topology().connectivity().isCutOff(node)
        || Stream.of(KindNames.SLOW_DISK, KindNames.LOST_LEADER)
            .map(node::findingKey)
            .anyMatch(reporter::isOpen);
  }

  FindingKey findingKey(String kind, String broker) {
    return FindingKey.of(mesh, kind, new Subject.OfNode(broker, true));
  }

  FindingKey findingKey(String kind) {
    return FindingKey.of(mesh, kind, Subject.Whole.MESH);
  }
}
