package io.meshspan.diagnosis.detect.consumers;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.vitals.Figure;
import io.meshspan.diagnosis.vitals.Figure.Level;
import io.meshspan.diagnosis.vitals.Figure.Name;
import io.meshspan.model.consumers.ConsumerCluster;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.model.consumers.GroupStatus;
import io.meshspan.model.consumers.LogStatus;
import io.meshspan.model.consumers.MemberChange;
import io.meshspan.model.consumers.OpenTransaction;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Passes the spans of the family {@code consumer_group} to their cluster and group. */
public final class ConsumerGroups {
  private static final int MAX_CLUSTERS = 50;
  private static final long FORGOTTEN_AFTER = 30 * MINUTE;

  private final class WatchedCluster {
    final MeshId mesh;
    final ConsumerCluster lags = new ConsumerCluster(onDropped);
    final BoundedMap<String, WatchedGroup> groups =
        new BoundedMap<String, WatchedGroup>(
                2 * ConsumerCluster.MAX_GROUPS, WatchedGroup::seenAt, onDropped)
            .sparing(WatchedGroup::hasFinding);
    final BlockingTransactions transactions;
    final PartitionLosses logs;
    long watchedSince = Times.NEVER;
    long seenAt;

    /** Since when its reports arrive without a gap. */
    long steadySince;

    WatchedCluster(MeshId mesh) {
      this.mesh = mesh;
      this.transactions = new BlockingTransactions(mesh, reporter);
      this.logs = new PartitionLosses(mesh, reporter);
    }

    WatchedGroup group(String name, long now) {
      return groups.getOrAdd(
          name,
          any ->
              new WatchedGroup(
                  new GroupReporter(mesh, name, reporter, spans, onFailure),
                  transactions,
                  logs,
                  now - watchedSince < MINUTE / 2,
                  now),
          now);
    }
  }

  private final Nodes nodes;
  private final Reporter reporter;
  private final ConsumerSpans spans;
  private final BiConsumer<FindingKey, Statement> onFailure;
  private final Runnable onDropped;
  private final BoundedMap<MeshId, WatchedCluster> clusters;
  private long cleanedAt;

  ConsumerGroups(
      Nodes nodes,
      Reporter reporter,
      ConsumerSpans spans,
      BiConsumer<FindingKey, Statement> onFailure,
      Runnable onDropped) {
    this.onFailure = onFailure;
    this.nodes = nodes;
    this.reporter = reporter;
    this.spans = spans;
    this.onDropped = onDropped;
    this.clusters = new BoundedMap<>(MAX_CLUSTERS, each -> each.seenAt, onDropped);
  }

  public void onLogStatus(Span span, Node node, long now) {
    WatchedCluster cluster = cluster(node.mesh(), now);
    long at = timeOf(span, node);
    List<LogStatus> statuses = LogStatus.read(at, node.name(), fieldsOf(span));
    statuses.forEach(cluster.lags::add);
    cluster.transactions.onLogStatus(statuses, now);
    cluster.logs.onLogStatus(fieldsOf(span), at, SpanRef.of(span, node.name()), now);
  }

  public void onStatus(Span span, Node node, long now) {
    WatchedCluster cluster = cluster(node.mesh(), now);
    if (node.isWatched() && cluster.watchedSince == Times.NEVER) {
      cluster.watchedSince = now;
    }
    cluster
        .lags
        .add(GroupStatus.read(timeOf(span, node), node.name(), fieldsOf(span)))
        .ifPresent(
            lag ->
                cluster
                    .group(lag.name(), now)
                    .onStatus(lag, SpanRef.of(span, node.name()), cluster.groups.values(), now));
  }

  public void onMemberChange(Span span, Node node, long now) {
    MemberChange change = MemberChange.read(timeOf(span, node), fieldsOf(span));
    if (!change.group().isEmpty()) {
      GroupStatus offsets = GroupStatus.read(change.at(), node.name(), fieldsOf(span));
      cluster(node.mesh(), now)
          .group(change.group(), now)
          .onMemberChange(change, offsets, SpanRef.of(span, node.name()), now);
    }
  }

  public void onOpenTransaction(Span span, Node node, long now) {
    cluster(node.mesh(), now)
        .transactions
        .add(
            OpenTransaction.read(timeOf(span, node), fieldsOf(span)),
            SpanRef.of(span, node.name()));
  }

  /** Restores a finding that was open in an earlier run of the backend. */
  public void restore(FindingReport open, long now) {
    if (open.kind().equals(KindNames.EMPTY_GROUP)) {
      cluster(open.mesh(), now)
          .group(open.subjects().get(0).text(), now)
          .restoreAbsence(open.since());
    }
  }

  void accept(FindingReport accepted) {
    groupOf(accepted).ifPresent(group -> group.accept(accepted.kind()));
  }

  private Optional<WatchedGroup> groupOf(FindingReport finding) {
    return Optional.ofNullable(clusters.get(finding.mesh()))
        .map(it -> it.groups.get(finding.subjects().get(0).text()));
  }

  /** Closes the findings of deleted groups and topics. Other answers come with a status. */
  void verify(long now) {
    for (String kind : WatchedGroup.KINDS) {
      reporter.verify(kind, open -> isDeleted(open) ? Health.GONE : Health.UNKNOWN, now);
    }
    reporter.verify(
        KindNames.OPEN_TRANSACTION,
        open -> areLogsDeleted(open) ? Health.GONE : Health.UNKNOWN,
        now);
    reporter.verify(KindNames.OFFSET_RESET, open -> Health.healthy(now), now); // it is one event
  }

  private boolean isDeleted(FindingReport open) {
    Optional<WatchedGroup> group = groupOf(open);
    return isOverdue(
        open,
        group.map(WatchedGroup::seenAt).orElse(Times.NEVER),
        group.map(WatchedGroup::maxSilence).orElse(WatchedGroup.KEEP_UNUSED));
  }

  private boolean areLogsDeleted(FindingReport open) {
    WatchedCluster cluster = clusters.get(open.mesh());
    return cluster != null
        && open.criteria().stream()
            .allMatch(it -> isOverdue(open, cluster.logs.reportedAt(it.name()), WatchedGroup.KEEP));
  }

  /** Whether the cluster has long reported only other subjects, and no witness is missing. */
  private boolean isOverdue(FindingReport open, long seenAt, long maxSilence) {
    WatchedCluster cluster = clusters.get(open.mesh());
    return cluster != null
        && cluster.seenAt - Math.max(seenAt, cluster.steadySince) > maxSilence
        && open.evidence().stream()
            .flatMap(it -> nodes.named(open.mesh(), it.node()).stream())
            .noneMatch(it -> it.isMember() && it.state().isMissing());
  }

  public void forgetUnreported(long now) {
    if (Math.abs(now - cleanedAt) > MINUTE) {
      cleanedAt = now;
      clusters.values().removeIf(each -> now - each.seenAt > FORGOTTEN_AFTER);
      clusters
          .values()
          .forEach(
              cluster ->
                  cluster.groups.values().removeIf(each -> now - each.seenAt() > FORGOTTEN_AFTER));
    }
  }

  /** The groups that are still reported. */
  public SortedMap<MeshId, List<GroupLag>> current(long now) {
    SortedMap<MeshId, List<GroupLag>> byMesh = new TreeMap<>();
    clusters.values().forEach(each -> byMesh.put(each.mesh, each.lags.groups(now)));
    return byMesh;
  }

  /**
   * The longest wait of any group that has members or an alert. An abandoned group lags forever.
   *
   * @param alerting the groups that have an alert
   */
  public Figure maxLag(MeshId mesh, Set<String> alerting, long now) {
    return Stream.ofNullable(clusters.get(mesh))
        .flatMap(cluster -> cluster.lags.groups(now).stream())
        .filter(each -> each.isKnown() && (each.hasMembers() || alerting.contains(each.name())))
        .map(each -> Map.entry(each.name(), each.nanos()))
        .max(Map.Entry.comparingByValue())
        .map(
            worst -> {
              long nanos = worst.getValue();
              String text = nanos < Times.SECOND ? "0 s" : Times.text(nanos);
              return Figure.of(Name.MAX_LAG, nanos / 1e9, text)
                  .when(alerting.contains(worst.getKey()), Level.ABNORMAL, "Lag of " + text);
            })
        .orElseGet(() -> Figure.unknown(Name.MAX_LAG));
  }

  private WatchedCluster cluster(MeshId mesh, long now) {
    WatchedCluster cluster = clusters.getOrAdd(mesh, WatchedCluster::new, now);
    cluster.steadySince = now - cluster.seenAt > MINUTE ? now : cluster.steadySince;
    cluster.seenAt = now;
    return cluster;
  }

  /**
   * Converts to the backend's time, since a broker's clock may be wrong, or its reports steadily
   * late.
   */
  private long timeOf(Span span, Node node) {
    return Times.bounded(
        Times.bounded(span.startEpochNanos()) + nodes.ageOffsets().getOrDefault(node, 0L));
  }

  private static SpanFields fieldsOf(Span span) {
    return key -> Attribute.find(span.attributes(), key);
  }
}
