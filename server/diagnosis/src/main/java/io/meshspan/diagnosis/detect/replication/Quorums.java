package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.RAFT_SESSIONS_COUNT;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.RaftGroups;
import io.meshspan.diagnosis.topology.RaftStatuses;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.diagnosis.vitals.ClusterReading;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.systems.TracedSystem.Consensus;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The consensus groups that report {@code raft.status}. Finds {@code no-leader}, {@code
 * lost-leader}, {@code stalled-log} and {@code expired-sessions}.
 */
public final class Quorums {

  /** Sessions that expire for the same reason do so within one session timeout. */
  private static final long BURST_WINDOW = 30 * SECOND;

  /** A server that reports other groups, but not this one for so long, has left it. */
  private static final long LEFT_AFTER = MINUTE;

  /** Groups with one name and no common voter are numbered. */
  private static final int MAX_NAMESAKES = 16;

  private final Nodes nodes;
  private final Reporter reporter;
  private final BoundedMap<Key, Quorum> groups;
  private final Map<Key, Burst> bursts = new HashMap<>();

  /** When each node's latest status arrived, of whichever group. */
  private final Map<Node, Long> lastStatusAt = new HashMap<>();

  private record Key(MeshId mesh, Consensus protocol, String id) {
    static Key of(Span span, Node node) {
      return new Key(node.mesh(), RaftStatuses.protocolOf(span), RaftStatuses.groupOf(span));
    }
  }

  private record Burst(ReceivedSpan first, long sessions) {}

  public Quorums(Nodes nodes, Reporter reporter) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.groups =
        new BoundedMap<Key, Quorum>(RaftGroups.MAX_GROUPS, it -> it.usedAt, reporter::countDropped)
            .sparing(Quorum::hasFinding);
  }

  public void onStatus(Span span, Node node, long now) {
    lastStatusAt.put(node, now);
    Key first = Key.of(span, node);
    Key own = first;
    for (int n = 2;
        n <= MAX_NAMESAKES && groups.get(own) != null && !groups.get(own).includes(span, node);
        n++) {
      own = new Key(first.mesh(), first.protocol(), (first.id() + " #" + n).strip());
    }
    groups
        .getOrAdd(
            own, key -> new Quorum(nodes, reporter, key.mesh(), key.id(), key.protocol(), now), now)
        .onStatus(span, node, now);
  }

  public void onSessionExpiry(Span span, Node node, long now) {
    Key key = Key.of(span, node);
    ReceivedSpan expiry = new ReceivedSpan(node, span, now);
    FindingKey findingKey =
        FindingKey.of(node.mesh(), KindNames.EXPIRED_SESSIONS, Subject.Whole.MESH);
    Burst burst =
        bursts.merge(
            new Key(key.mesh(), key.protocol(), ""),
            new Burst(expiry, expiry.count(RAFT_SESSIONS_COUNT)),
            (old, one) -> new Burst(old.first(), old.sessions() + one.sessions()));
    boolean followsFault =
        groups.get(key) != null && groups.get(key).hadFaultSince(now - BURST_WINDOW);
    if (reporter.limits(findingKey).isReachedBy(burst.sessions()) || followsFault) {
      Statement statement =
          (burst.sessions() == 1 ? Sentence.EXPIRED_SESSION : Sentence.EXPIRED_SESSIONS)
              .with(burst.sessions());
      reporter.report(
          new Detection(
              findingKey,
              Confidence.CERTAIN,
              burst.first().span().endEpochNanos(),
              span.endEpochNanos(),
              statement,
              List.of(expiry.ref())),
          now);
    }
  }

  /** Returns the nodes that have no leader, and whose copy of the metadata is therefore stale. */
  Set<Node> nodesWithoutLeader() {
    return groups.values().stream().flatMap(Quorum::nodesWithoutLeader).collect(Collectors.toSet());
  }

  public void evaluate(long now) {
    lastStatusAt.keySet().removeIf(Node::isRetired);
    groups
        .values()
        .removeIf(
            group ->
                !group.retainMembers(it -> lastStatusAt.get(it.node()) - it.at() > LEFT_AFTER));
    Set<Node> reported = new HashSet<>();
    groups.values().forEach(group -> group.evaluate(reported, now));
    bursts.values().removeIf(burst -> now - burst.first().at() > BURST_WINDOW);
    verify(KindNames.NO_LEADER, (group, open) -> Stream.of(group.healthOfLeader(now)), now);
    verify(KindNames.SPLIT_VOTE, (group, open) -> Stream.of(group.healthOfLeader(now)), now);
    verify(KindNames.UNSTABLE_LEADER, (group, open) -> whileLed(group, now), now);
    verify(KindNames.STALLED_LOG, (group, open) -> Stream.of(group.healthOfLog(now)), now);
    verify(
        KindNames.LOST_LEADER,
        (group, open) -> group.healthOfServer(open.subjects().get(0).text(), now),
        now);
    reporter.verify(
        KindNames.EXPIRED_SESSIONS, open -> Health.healthy(lastStatusIn(open.mesh(), now)), now);
    reporter.verify(KindNames.LOST_WRITES, open -> Health.healthy(now), now); // it is one event
  }

  private static Stream<Health> whileLed(Quorum group, long now) {
    return Stream.of(Health.healthy(group.healthOfLeader(now).observedAt()));
  }

  private long lastStatusIn(MeshId mesh, long otherwise) {
    return lastStatusAt.entrySet().stream()
        .filter(it -> it.getKey().mesh().equals(mesh))
        .mapToLong(Map.Entry::getValue)
        .max()
        .orElse(otherwise);
  }

  private void verify(
      String kind, BiFunction<Quorum, FindingReport, Stream<Health>> check, long now) {
    reporter.verify(
        kind,
        open -> {
          String id = RaftGroups.idOf(open);
          List<Health> parts =
              groups.values().stream()
                  .filter(it -> it.isIn(open.mesh(), id))
                  .flatMap(it -> check.apply(it, open))
                  .toList();
          return parts.isEmpty() ? withoutGroup(open, now) : Health.ofAll(parts.stream());
        },
        now);
  }

  /** A group is gone once its servers are, or report only other groups. */
  private Health withoutGroup(FindingReport open, long now) {
    Function<Node, Health> ofServer =
        node ->
            now - lastStatusAt.getOrDefault(node, NEVER) < LEFT_AFTER
                ? Health.GONE
                : Health.UNKNOWN;
    return Health.ofAll(
        open.evidence().stream()
            .filter(it -> it.name().equals(SpanNames.RAFT_STATUS))
            .map(it -> nodes.healthOf(open.mesh(), it.node(), ofServer)));
  }

  /** One reading for the groups of each cluster. */
  Stream<ClusterReading> readings(long now) {
    return groups.values().stream()
        .collect(
            Collectors.groupingBy(
                Quorum::clusterKey, Collectors.mapping(it -> it.read(now), Collectors.toList())))
        .values()
        .stream()
        .map(QuorumFigures::ofGroups);
  }
}
