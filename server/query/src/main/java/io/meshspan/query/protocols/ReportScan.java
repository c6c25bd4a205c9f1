package io.meshspan.query.protocols;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.replication.ReportSources;
import io.meshspan.query.QueryService;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Reads the reports of nodes from columns, and passes each to the cluster of its mesh. Used for one
 * query.
 *
 * @param <C> accumulates the reports of one cluster
 */
public final class ReportScan<C> {
  private static final int MAX_CLUSTERS = 20;

  /** Of spans and the items of their lists in a window, which is at least a minute long. */
  private static final long MAX_ENTRIES = 600_000;

  /**
   * A span without its attributes.
   *
   * @param node its sender without the mesh, so that it matches the IDs in attributes
   */
  public record Report(
      ProcessIdentity sender, String node, String name, long at, long nanos, TraceId trace) {
    public MeshId mesh() {
      return sender.mesh();
    }
  }

  /** A parsed report: the number of items in its lists, and how to add it to its cluster. */
  public record Update<C>(Report report, int items, Consumer<C> action) {}

  /** The spans that have one of these names and meet a condition. */
  public record Selection(Set<String> names, SpanPredicate predicate) {
    public static Selection of(String... names) {
      Set<String> all = Set.of(names);
      return new Selection(all, new SpanPredicate.OnName(all::contains));
    }

    public Selection and(SpanPredicate condition) {
      return new Selection(names, predicate.and(condition));
    }

    /** Returns the end of a range that has about this many spans with these names. */
    public TimeRange newest(QueryService queries, TimeRange range, long spans) {
      return ScanBudget.newest(
          queries, range, names::contains, spans, ScanBudget.MAX_PASSED_FOR_REPORTS);
    }
  }

  /** What a scan has accumulated, for another one to continue. Nothing may change it. */
  public record SavedState<C>(
      Map<MeshId, C> clusters, ReportSources sources, Map<ProcessIdentity, Long> periods) {}

  private record Sender(ProcessIdentity process, String name) {}

  private final QueryService queries;
  private final Function<Runnable, C> newCluster;
  private final Map<MeshId, C> clusters = new TreeMap<>();
  private final Map<MeshId, NodeNames> names = new HashMap<>();
  private final IdentityHashMap<Resource, Sender> senders = new IdentityHashMap<>();
  private final ReportSources sources = new ReportSources();
  private final Map<ProcessIdentity, Long> periods = new HashMap<>();
  private long entries;
  private boolean isPartial;

  /** Each new cluster gets a callback, which it runs when a limit makes it drop something. */
  public ReportScan(QueryService queries, Function<Runnable, C> newCluster) {
    this.queries = queries;
    this.newCluster = newCluster;
  }

  /** Returns the state so far, with copies of the clusters. It does not refer to the query. */
  public SavedState<C> save(UnaryOperator<C> copy) {
    SavedState<C> state =
        new SavedState<>(new TreeMap<>(), new ReportSources(), Map.copyOf(periods));
    clusters.forEach((mesh, cluster) -> state.clusters().put(mesh, copy.apply(cluster)));
    state.sources().copyFrom(sources);
    return state;
  }

  /** Starts from a saved state. Each copy of a cluster gets a callback, as a new cluster does. */
  public void restore(SavedState<C> state, BiFunction<C, Runnable, C> copy) {
    state
        .clusters()
        .forEach(
            (mesh, cluster) -> clusters.put(mesh, copy.apply(cluster, () -> isPartial = true)));
    sources.copyFrom(state.sources());
    periods.putAll(state.periods());
  }

  /** Visits reports in any order, with the attributes that the registry declares for them. */
  public void read(TimeRange range, Selection spans, BiConsumer<Report, SpanFields> visitor) {
    SpanColumns.declaredFor(spans.names())
        .read(
            queries,
            range,
            spans.predicate(),
            (span, fields) -> visitor.accept(reportOf(span, fields), fields));
  }

  /**
   * Adds reports to their clusters in the order of their times. A range has too many to sort in
   * memory, so they are read and sorted in consecutive windows. Each node has one source at a time;
   * select {@code mesh.watcher_status} too, so that a watcher can take over at once.
   *
   * @param windowSize in spans of the first selection
   * @param ties orders reports with equal times, so that all stores agree
   */
  public void replay(
      TimeRange range,
      List<Selection> selections,
      long windowSize,
      Comparator<Report> ties,
      BiFunction<Report, SpanFields, Update<C>> parser) {
    Comparator<Report> order = Comparator.comparingLong(Report::at).thenComparing(ties);
    Set<String> frequent = selections.get(0).names();
    for (TimeRange window : ScanBudget.windowsOf(queries, range, frequent::contains, windowSize)) {
      List<Update<C>> updates = new ArrayList<>();
      entries = 0;
      BiConsumer<Report, SpanFields> collect =
          (report, fields) -> {
            if (++entries > MAX_ENTRIES) {
              isPartial = true;
            } else if (report.name().equals(SpanNames.MESH_WATCHER_STATUS)) {
              updates.add(watcherStatus(report, SpanColumns.copyOf(report.name(), fields)));
            } else if (clusterOf(report).isPresent()) {
              Update<C> update = parser.apply(report, fields);
              entries += update.items();
              updates.add(update);
            }
          };
      selections.forEach(spans -> read(window, spans, collect));
      updates.sort(Comparator.comparing(Update::report, order));
      for (Update<C> each : updates) {
        Report span = each.report();
        if (span.name().equals(SpanNames.MESH_WATCHER_STATUS)
            || sources.accept(span.sender(), span.sender().key(span.node()), span.at())) {
          each.action().accept(clusters.get(span.mesh()));
        }
      }
    }
  }

  private Update<C> watcherStatus(Report span, SpanFields fields) {
    periods.merge(span.sender(), fields.nanos(AttributeNames.MESH_WATCHER_PERIOD), Math::max);
    return new Update<>(span, 0, any -> sources.onWatcherStatus(span.sender(), fields));
  }

  /** The longest time between a watcher's readings so far, in nanoseconds; 0 for other senders. */
  public long periodOf(ProcessIdentity sender) {
    return sender.isWatcher() ? Math.max(1, periods.getOrDefault(sender, 0L)) : 0;
  }

  /** Finds or creates the cluster of a report. Returns empty if there are too many. */
  public Optional<C> clusterOf(Report report) {
    if (clusters.size() >= MAX_CLUSTERS && !clusters.containsKey(report.mesh())) {
      isPartial = true;
      return Optional.empty();
    }
    return Optional.of(
        clusters.computeIfAbsent(report.mesh(), any -> newCluster.apply(() -> isPartial = true)));
  }

  /** Sorted by mesh. */
  public Map<MeshId, C> clusters() {
    return clusters;
  }

  /** Whether the scan or a cluster has dropped something. */
  public boolean isPartial() {
    return isPartial;
  }

  private Report reportOf(SpanCursor span, SpanFields fields) {
    Sender sender = senders.computeIfAbsent(span.series().resource(), this::identify);
    String ownId = fields.text(ProcessIdentity.NODE_ID);
    return new Report(
        sender.process(),
        sender.process().namesOtherNode(ownId) ? ownId.strip() : sender.name(),
        span.series().name(),
        span.startEpochNanos(),
        span.durationNanos(),
        span.traceId());
  }

  private Sender identify(Resource resource) {
    ProcessIdentity process = queries.nodes().processOf(resource);
    NodeNames ofMesh =
        names.computeIfAbsent(process.mesh(), any -> NodeNames.of(queries, List.of()));
    return new Sender(
        process, process.nodeId().isEmpty() ? ofMesh.name(resource) : process.nodeId());
  }
}
