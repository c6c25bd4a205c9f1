package io.meshspan.query.replication;

import static io.meshspan.model.names.SpanNames.MESH_NODE_START;
import static io.meshspan.model.names.SpanNames.MESH_NODE_STOP;
import static io.meshspan.model.names.SpanNames.MESH_WATCHER_STATUS;
import static io.meshspan.model.names.SpanNames.REPLICATION_BROKER_CHANGE;
import static io.meshspan.model.names.SpanNames.REPLICATION_COMMIT;
import static io.meshspan.model.names.SpanNames.REPLICATION_FETCH;
import static io.meshspan.model.names.SpanNames.REPLICATION_IN_SYNC_CHANGE;
import static io.meshspan.model.names.SpanNames.REPLICATION_LEADER_CHANGE;
import static io.meshspan.model.names.SpanNames.REPLICATION_SLOW_IO;
import static io.meshspan.model.names.SpanNames.REPLICATION_STATUS;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.ReportScan;
import io.meshspan.query.protocols.ReportScan.Report;
import io.meshspan.query.protocols.ReportScan.Selection;
import io.meshspan.query.protocols.ReportScan.Update;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.query.protocols.SpanColumns;
import io.meshspan.store.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the spans of the family from columns, and passes each to its cluster. Used once. */
final class ReplicationScan {
  private static final Selection STATES =
      Selection.of(
          REPLICATION_STATUS,
          REPLICATION_BROKER_CHANGE,
          REPLICATION_IN_SYNC_CHANGE,
          REPLICATION_LEADER_CHANGE,
          REPLICATION_SLOW_IO,
          MESH_WATCHER_STATUS);

  private static final long MAX_STATES = 250_000;
  private static final long WINDOW_SIZE = 50_000;
  private static final long MAX_COMMITS = 100_000;

  private final QueryService queries;
  private final TimeRange range;
  private final TimeSteps steps;
  private final ReportScan<ClusterSpans> scan;

  ReplicationScan(QueryService queries, TimeRange range, TopicFilter filter) {
    this.queries = queries;
    this.range = range;
    this.steps = TimeSteps.of(range);
    this.scan = new ReportScan<>(queries, onDropped -> new ClusterSpans(steps, filter, onDropped));
  }

  Replication run() {
    Optional<Long> readFrom = readStates();
    TimeRange commits =
        ScanBudget.newest(
            queries, range, REPLICATION_COMMIT::equals, MAX_COMMITS, ScanBudget.MAX_PASSED);
    scan.read(commits, Selection.of(REPLICATION_COMMIT), this::add);
    scan.read(commits, Selection.of(REPLICATION_FETCH), this::add);
    return result(readFrom, ScanBudget.cutAt(commits.startEpochNanos(), range));
  }

  Replication runWithoutCommits() {
    return result(readStates(), Optional.of(range.endEpochNanos()));
  }

  private Optional<Long> readStates() {
    TimeRange newest = STATES.newest(queries, range, MAX_STATES);
    scan.replay(
        newest, List.of(STATES), WINDOW_SIZE, Comparator.comparing(Report::name), this::parse);
    scan.read(
        newest, Selection.of(MESH_NODE_START, MESH_NODE_STOP), (span, any) -> addChange(span));
    return ScanBudget.cutAt(newest.startEpochNanos(), range);
  }

  /** A broker's own reports always count, so only those of watchers are kept until their turn. */
  private Update<ClusterSpans> parse(Report span, SpanFields fields) {
    if (span.sender().isWatcher()) {
      SpanFields copy = SpanColumns.copyOf(span.name(), fields);
      return new Update<>(span, 0, cluster -> add(cluster, span, copy));
    }
    add(span, fields);
    return new Update<>(span, 0, cluster -> {});
  }

  /** Any node sends starts and stops, so they do not create a cluster. */
  private void addChange(Report span) {
    ClusterSpans cluster = scan.clusters().get(span.mesh());
    if (cluster != null) {
      cluster.addProcessChange(span.node(), span.at(), span.name().equals(MESH_NODE_START));
    }
  }

  private Replication result(Optional<Long> readFrom, Optional<Long> commitsFrom) {
    List<Cluster> found = new ArrayList<>();
    scan.clusters().forEach((mesh, spans) -> found.add(spans.toCluster(mesh)));
    return new Replication(steps, readFrom, commitsFrom, found, scan.isPartial());
  }

  private void add(Report span, SpanFields fields) {
    scan.clusterOf(span).ifPresent(cluster -> add(cluster, span, fields));
  }

  private void add(ClusterSpans cluster, Report span, SpanFields fields) {
    switch (span.name()) {
      case REPLICATION_STATUS -> cluster.addStatus(span, fields, scan.periodOf(span.sender()));
      case REPLICATION_BROKER_CHANGE -> cluster.addBrokerChange(span, fields);
      case REPLICATION_IN_SYNC_CHANGE -> cluster.addInSyncChange(span, fields);
      case REPLICATION_LEADER_CHANGE -> cluster.addLeaderChange(span, fields);
      case REPLICATION_SLOW_IO -> cluster.addSlowIo(span, fields);
      case REPLICATION_COMMIT -> cluster.addCommit(span, fields);
      default -> cluster.addFetch(span, fields);
    }
  }
}
