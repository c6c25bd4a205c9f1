package io.meshspan.query.replication;

import static io.meshspan.model.names.SpanNames.MESH_NODE_START;
import static io.meshspan.model.names.SpanNames.MESH_NODE_STOP;
import static io.meshspan.model.names.SpanNames.REPLICATION_BROKER_CHANGE;
import static io.meshspan.model.names.SpanNames.REPLICATION_COMMIT;
import static io.meshspan.model.names.SpanNames.REPLICATION_FETCH;
import static io.meshspan.model.names.SpanNames.REPLICATION_IN_SYNC_CHANGE;
import static io.meshspan.model.names.SpanNames.REPLICATION_LEADER_CHANGE;
import static io.meshspan.model.names.SpanNames.REPLICATION_SLOW_IO;
import static io.meshspan.model.names.SpanNames.REPLICATION_STATUS;

import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.query.protocols.SpanSenders;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads the spans of the family from columns, and passes each to its cluster. Used once. */
final class ReplicationScan {
  private static final Set<String> STATES =
      Set.of(
          REPLICATION_STATUS,
          REPLICATION_BROKER_CHANGE,
          REPLICATION_IN_SYNC_CHANGE,
          REPLICATION_LEADER_CHANGE,
          REPLICATION_SLOW_IO,
          MESH_NODE_START,
          MESH_NODE_STOP);

  private static final long MAX_STATES = 250_000;
  private static final long MAX_PASSED_FOR_STATES = 15_000_000;
  private static final long MAX_COMMITS = 100_000;
  private static final int MAX_CLUSTERS = 20;

  /** A start or stop. Any node sends these, so they do not create a cluster. */
  private record ProcessChange(MeshId mesh, String node, long at, boolean isStart) {}

  private final QueryService queries;
  private final TimeRange range;
  private final TopicFilter filter;
  private final TimeSteps steps;
  private final Map<MeshId, ClusterSpans> clusters = new TreeMap<>();
  private final SpanSenders senders;
  private final List<ProcessChange> processChanges = new ArrayList<>();
  private boolean isFull;

  ReplicationScan(QueryService queries, TimeRange range, TopicFilter filter) {
    this.queries = queries;
    this.senders = new SpanSenders(queries);
    this.range = range;
    this.filter = filter;
    this.steps = TimeSteps.of(range);
  }

  Replication run() {
    long readFrom = readStates();
    long commitsFrom =
        ScanBudget.readFrom(
            queries, range, REPLICATION_COMMIT::equals, MAX_COMMITS, ScanBudget.MAX_PASSED);
    read(Set.of(REPLICATION_COMMIT), commitsFrom);
    read(Set.of(REPLICATION_FETCH), commitsFrom);
    return result(readFrom, commitsFrom);
  }

  Replication runWithoutCommits() {
    return result(readStates(), range.endEpochNanos());
  }

  private long readStates() {
    long from =
        ScanBudget.readFrom(queries, range, STATES::contains, MAX_STATES, MAX_PASSED_FOR_STATES);
    read(STATES, from);
    return from;
  }

  private Replication result(long readFrom, long commitsFrom) {
    for (ProcessChange each : processChanges) {
      if (clusters.containsKey(each.mesh())) {
        clusters.get(each.mesh()).addProcessChange(each.node(), each.at(), each.isStart());
      }
    }
    List<Cluster> found = new ArrayList<>();
    clusters.forEach((mesh, spans) -> found.add(spans.toCluster(mesh)));
    boolean isPartial = isFull || clusters.values().stream().anyMatch(ClusterSpans::isFull);
    return new Replication(
        steps,
        ScanBudget.cutAt(readFrom, range),
        ScanBudget.cutAt(commitsFrom, range),
        found,
        isPartial);
  }

  private void read(Set<String> spanNames, long from) {
    queries.observe(
        new SpanProjection(
            new TimeRange(from, range.endEpochNanos()),
            new SpanPredicate.OnName(spanNames::contains),
            Field.KEYS),
        this::add);
  }

  private Next add(SpanCursor span) {
    MeshId mesh = senders.meshOf(span);
    String node = senders.nodeOf(span, Field.NODE.text(span));
    String name = span.series().name();
    if (name.equals(MESH_NODE_START) || name.equals(MESH_NODE_STOP)) {
      processChanges.add(
          new ProcessChange(mesh, node, span.startEpochNanos(), name.equals(MESH_NODE_START)));
    } else if (clusters.size() < MAX_CLUSTERS || clusters.containsKey(mesh)) {
      add(clusters.computeIfAbsent(mesh, any -> new ClusterSpans(steps, filter)), node, span);
    } else {
      isFull = true;
    }
    return Next.CONTINUE;
  }

  private static void add(ClusterSpans cluster, String node, SpanCursor span) {
    switch (span.series().name()) {
      case REPLICATION_STATUS -> cluster.addStatus(node, span);
      case REPLICATION_BROKER_CHANGE -> cluster.addBrokerChange(node, span);
      case REPLICATION_IN_SYNC_CHANGE -> cluster.addInSyncChange(span);
      case REPLICATION_LEADER_CHANGE -> cluster.addLeaderChange(span);
      case REPLICATION_SLOW_IO -> cluster.addSlowIo(node, span);
      case REPLICATION_COMMIT -> cluster.addCommit(node, span);
      default -> cluster.addFetch(node, span);
    }
  }
}
