package io.meshspan.query.protocols;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.group.GroupReport;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.query.nodes.ResourcePredicates;
import io.meshspan.store.SeriesExtent;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads what each node did last. It reads the newest spans, and then goes back in growing windows
 * for processes and roles that these lack. A busy service therefore hides no quiet node. If the
 * store has extents, no older span of an ordinary service is read, however many pods have ended.
 */
public final class ActivityScan {
  private static final int NEWEST_SPANS = 20_000;
  private static final int MAX_ACTIVITIES = 100_000;
  private static final long FIRST_WINDOW = Duration.ofSeconds(8).toNanos();

  /** Wider, since each window is a round trip. */
  private static final long FIRST_REMOTE_WINDOW = Duration.ofMinutes(2).toNanos();

  // A leader's silence shows only against its regular work. So a cluster's member is read until it
  // has so many spans, or for so long.
  private static final int ENOUGH_SPANS = 200;
  private static final long ENOUGH_TIME = Duration.ofMinutes(2).toNanos();

  /** Each may end a leader's claim. Read until newer ones supersede the rest. */
  private static final Set<String> EVENTS =
      Set.of(Activity.START, Activity.STOP, Activity.ELECTION, Activity.PRE_VOTE);

  /** A process with so many events of one node and group is assumed to have no other. */
  private static final int ENOUGH_EVENTS = 10;

  /** Read until each process has one. */
  private static final Set<String> ROLES =
      Set.of(
          Activity.COMMIT,
          Activity.REPLICATION,
          Activity.STATUS,
          Activity.VIEW,
          NodeRoles.BROKER,
          NodeRoles.AGGREGATION,
          NodeRoles.TRAINING,
          NodeRoles.BLOCK,
          NodeRoles.VOTE);

  private static final SpanColumns COLUMNS =
      new SpanColumns(
          Stream.concat(
              GroupReport.KEYS.stream(),
              Stream.of(
                  AttributeNames.RUNTIME_NODE_PENDING,
                  AttributeNames.RAFT_COMMIT_INDEX,
                  AttributeNames.RAFT_COMMIT_WAIT_TIME,
                  AttributeNames.LEDGER_BLOCK_HEIGHT,
                  AttributeNames.FL_ROUND,
                  AttributeNames.REPLICATION_BROKER_STATE,
                  AttributeNames.REPLICATION_PARTITIONS_LEADING)));

  private record Key(NodeNames.Sender sender, Activity.Type type) {
    // Each span is looked up by this key, and the generated methods are slow in a new JVM.
    @Override
    public boolean equals(Object other) {
      return other instanceof Key that
          && sender.equals(that.sender)
          && type.kind() == that.type.kind()
          && type.name().equals(that.type.name())
          && type.state().equals(that.type.state())
          && type.report().equals(that.type.report());
    }

    @Override
    public int hashCode() {
      return ((sender.hashCode() * 31 + type.name().hashCode()) * 31
                  + type.report().group().hashCode())
              * 31
          + Long.hashCode(type.report().term());
    }
  }

  private static final class Sum {
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;
    long count;
    OptionalLong number = OptionalLong.empty();
    Optional<Activity.Details> details = Optional.empty();

    void add(long from, long to, long spans) {
      first = Math.min(first, from);
      last = Math.max(last, to);
      count += spans;
    }

    void add(SpanCursor span, SpanFields fields) {
      long start = span.startEpochNanos();
      if (start >= last && ROLES.contains(span.series().name())) {
        double value =
            SpanSums.number(
                fields,
                switch (span.series().name()) {
                  case NodeRoles.BLOCK -> AttributeNames.LEDGER_BLOCK_HEIGHT;
                  case NodeRoles.BROKER -> AttributeNames.REPLICATION_PARTITIONS_LEADING;
                  case Activity.STATUS, Activity.COMMIT -> AttributeNames.RAFT_COMMIT_INDEX;
                  default -> AttributeNames.FL_ROUND;
                });
        number = Double.isFinite(value) ? OptionalLong.of((long) value) : OptionalLong.empty();
      }
      add(start, start, 1);
    }

    Sum addOlder(Sum older) {
      first = older.first;
      count += older.count;
      return this;
    }
  }

  /**
   * What was read.
   *
   * @param readFrom later than the start of the range if a limit was reached
   */
  public record Result(List<Activity> activities, Map<NodeKey, String> names, long readFrom) {}

  private final QueryService queries;
  private final NodeNames names;
  private final Map<Key, Sum> sums = new HashMap<>();

  /** The processes whose older spans the store's extents describe in full, and those spans. */
  private final Set<ProcessIdentity> summarized = new HashSet<>();

  private final Map<Key, Sum> summaries = new HashMap<>();

  /** Each segment has its own copy of a resource, which the directory must compare in full. */
  private final IdentityHashMap<Resource, ProcessIdentity> processes = new IdentityHashMap<>();

  private boolean hasPending;

  private ActivityScan(QueryService queries) {
    this.queries = queries;
    this.names = NodeNames.of(queries, List.of());
  }

  public static Result of(QueryService queries, TimeRange range) {
    ActivityScan scan = new ActivityScan(queries);
    long readFrom = scan.read(range);
    scan.addOlder(scan.summaries);
    if (scan.hasPending || queries.mesh().isPresent()) {
      new PendingProcesses(queries, range).lastHeard().forEach(scan::addPending);
    }
    return scan.result(scan.sums.entrySet(), readFrom);
  }

  /**
   * Returns an activity for each wanted span. Those that a filter selects then follow once more.
   */
  static Result ofEach(
      QueryService queries, TimeRange range, SpanPredicate wanted, Optional<SpanPredicate> filter) {
    ActivityScan scan = new ActivityScan(queries);
    Map<Key, Key> keys = new HashMap<>();
    List<Map.Entry<Key, Sum>> all = new ArrayList<>();
    SpanPredicate selected = filter.map(wanted::and).orElse(wanted);
    for (SpanPredicate part : filter.isEmpty() ? List.of(wanted) : List.of(wanted, selected)) {
      COLUMNS.read(
          queries,
          range,
          part,
          (span, fields) -> {
            boolean isStalled = fields.nanos(AttributeNames.RAFT_COMMIT_WAIT_TIME) > 0;
            Sum sum = new Sum();
            sum.add(span, fields);
            sum.details =
                Optional.of(new Activity.Details(span.traceId(), part.equals(selected), isStalled));
            all.add(Map.entry(keys.computeIfAbsent(scan.keyOf(span, fields), same -> same), sum));
          });
    }
    return scan.result(all, range.startEpochNanos());
  }

  /** Lists a node that only tried to start. Such tries do not change the role of a known node. */
  private void addPending(Resource owner, long at) {
    NodeKey node = queries.nodes().processOf(owner).key();
    if (sums.keySet().stream().noneMatch(key -> key.sender().process().key().equals(node))) {
      Sum sum = new Sum();
      sum.add(at, at, 1);
      Activity.Type type =
          new Activity.Type(SpanNames.RUNTIME_STATUS, SpanKind.INTERNAL, "", GroupReport.NONE);
      sums.put(new Key(names.add(owner, "", at), type), sum);
    }
  }

  /** Returns the time from which nothing is missing. */
  private long read(TimeRange range) {
    long start = range.startEpochNanos();
    long from = ScanBudget.readFrom(queries, range, name -> true, NEWEST_SPANS);
    TimeRange newest = new TimeRange(from, range.endEpochNanos());
    Deadline forNewest = queries.deadline(1);
    tryRead(newest, SpanPredicate.anything(), Long.MAX_VALUE, forNewest);
    if (isAtLimit(forNewest)) {
      return range.endEpochNanos();
    }
    if (from == start) {
      return start;
    }
    Optional<ProcessExtents> extents =
        queries
            .extents(new TimeRange(start, from - 1), COLUMNS.keys())
            .map(older -> new ProcessExtents(older, this::processOf));
    extents.ifPresent(this::summarize);
    return readOlder(start, from, extents);
  }

  private long readOlder(long start, long before, Optional<ProcessExtents> extents) {
    Deadline deadline = queries.deadline(10);
    long firstWidth = queries.isStoreRemote() ? FIRST_REMOTE_WINDOW : FIRST_WINDOW;
    long width = firstWidth;
    long from = before;
    while (from > start) {
      Map<ProcessIdentity, Set<String>> lacking = lacking(from);
      long end = extents.isPresent() ? extents.get().endOfWanted(from, lacking) : from;
      if (end <= start) {
        return start;
      } else if (end < from) {
        from = end;
        width = firstWidth;
      }
      TimeRange window = new TimeRange(from - Math.min(width, from - start), from - 1);
      SpanPredicate wanted = missing(lacking);
      if (tryRead(window, wanted, NEWEST_SPANS, deadline)) {
        width = Math.min(width, Long.MAX_VALUE / 4) * 4;
      } else {
        // A busy process ended in this window. Its newest spans are enough.
        long first =
            ScanBudget.countBack(
                queries, wanted, window, NEWEST_SPANS, () -> !deadline.isExpired());
        window = new TimeRange(first, from - 1);
        tryRead(window, wanted, Long.MAX_VALUE, deadline);
        width = firstWidth;
      }
      if (isAtLimit(deadline)) {
        break;
      }
      from = window.startEpochNanos();
    }
    return from;
  }

  /**
   * Adds spans that are older than all before. Adds none and returns false if they are too many.
   */
  private boolean tryRead(TimeRange range, SpanPredicate wanted, long maxSpans, Deadline deadline) {
    Map<Key, Sum> older = new HashMap<>();
    long[] spans = {0};
    queries.observe(
        COLUMNS.projection(range, wanted),
        SpanObserver.asLongAs(
            () -> !deadline.isExpired(),
            span -> ++spans[0] > maxSpans ? Next.STOP : add(span, older)));
    if (spans[0] > maxSpans) {
      return false;
    }
    addOlder(older);
    return true;
  }

  private void addOlder(Map<Key, Sum> older) {
    older.forEach((key, sum) -> sums.merge(key, sum, Sum::addOlder));
  }

  /**
   * Takes the extents of each process that is no cluster's member, and has no attribute to read.
   */
  private void summarize(ProcessExtents older) {
    Set<ProcessIdentity> members =
        sums.keySet().stream()
            .filter(this::isOfClusterMember)
            .map(key -> key.sender().process())
            .collect(Collectors.toSet());
    older.removeIf(
        (process, extents) -> {
          if (summaries.size() >= MAX_ACTIVITIES || members.contains(process)) {
            return false;
          }
          for (SeriesExtent each : extents) {
            if (each.hasKey() || isOfClusterMember(process, each.series().name())) {
              return false;
            }
          }
          summarized.add(process);
          extents.forEach(this::addSummary);
          return true;
        });
  }

  private void addSummary(SeriesExtent extent) {
    SeriesKey series = extent.series();
    NodeNames.Sender sender = names.add(series.resource(), "", extent.first());
    names.add(series.resource(), "", extent.last());
    Activity.Type type = new Activity.Type(series.name(), series.kind(), "", GroupReport.NONE);
    summaries
        .computeIfAbsent(new Key(sender, type), any -> new Sum())
        .add(extent.first(), extent.last(), extent.spans());
  }

  private boolean isAtLimit(Deadline deadline) {
    return sums.size() >= MAX_ACTIVITIES || deadline.isExpired();
  }

  private ProcessIdentity processOf(Resource resource) {
    return processes.computeIfAbsent(resource, queries.nodes()::processOf);
  }

  /** The span names that each known process lacks. */
  private Map<ProcessIdentity, Set<String>> lacking(long readFrom) {
    Map<ProcessIdentity, Set<String>> lacking = new HashMap<>();
    sums.keySet().stream()
        .filter(key -> !summarized.contains(key.sender().process()))
        .collect(Collectors.groupingBy(key -> key.sender().process()))
        .forEach(
            (process, keys) -> {
              if (isKnown(keys, readFrom)) {
                lacking.put(process, namesToRead(keys));
              }
            });
    return lacking;
  }

  /**
   * The spans of processes that are not known yet, and of the others those names that they lack.
   */
  private SpanPredicate missing(Map<ProcessIdentity, Set<String>> lacking) {
    Function<Resource, Set<String>> lackOf = each -> lacking.get(processOf(each));
    List<SpanPredicate> wanted = new ArrayList<>();
    wanted.add(
        ResourcePredicates.cached(
            each -> lackOf.apply(each) == null && !summarized.contains(processOf(each))));
    for (Set<String> lack : Set.copyOf(lacking.values())) {
      wanted.add(
          new SpanPredicate.OnName(lack::contains)
              .and(ResourcePredicates.cached(each -> lack.equals(lackOf.apply(each)))));
    }
    return new SpanPredicate.Any(wanted);
  }

  private boolean isKnown(List<Key> ofProcess, long readFrom) {
    return ofProcess.stream().noneMatch(this::isOfClusterMember)
        || ofProcess.stream().mapToLong(key -> sums.get(key).count).sum() >= ENOUGH_SPANS
        || ofProcess.stream().anyMatch(key -> sums.get(key).last - readFrom >= ENOUGH_TIME);
  }

  private boolean isOfClusterMember(Key key) {
    return isOfClusterMember(key.sender().process(), key.type().name());
  }

  private boolean isOfClusterMember(ProcessIdentity process, String spanName) {
    return !process.nodeId().isEmpty()
        || (!queries.classifier().isUntyped(spanName) && !FamilyClassifier.isRuntime(spanName));
  }

  private Set<String> namesToRead(List<Key> ofProcess) {
    Set<String> lacking = new HashSet<>(ROLES);
    ofProcess.forEach(key -> lacking.remove(key.type().name()));
    lacking.addAll(EVENTS);
    if (hasAtMostOne(ofProcess, key -> key.sender().nodeId())
        && hasAtMostOne(
            ofProcess,
            key -> key.type().name().equals(Activity.VIEW) ? "" : key.type().report().group())) {
      for (String event : EVENTS) {
        long newer =
            ofProcess.stream()
                .filter(key -> supersedes(key.type(), event))
                .mapToLong(key -> sums.get(key).count)
                .sum();
        if (newer >= ENOUGH_EVENTS) {
          lacking.remove(event);
        }
      }
    }
    return lacking;
  }

  /**
   * A failed candidacy supersedes nothing: the first of a series tells when a server was cut off.
   */
  private static boolean supersedes(Activity.Type newer, String event) {
    boolean isVote = event.equals(Activity.ELECTION) || event.equals(Activity.PRE_VOTE);
    return isVote
        ? newer.name().equals(Activity.ELECTION) && newer.report().leads()
        : newer.name().equals(event);
  }

  private static boolean hasAtMostOne(List<Key> keys, Function<Key, String> id) {
    return keys.stream().map(id).filter(each -> !each.isEmpty()).distinct().count() <= 1;
  }

  private Next add(SpanCursor span, Map<Key, Sum> into) {
    SpanFields fields = COLUMNS.fieldsOf(span);
    if (fields.text(AttributeNames.RUNTIME_NODE_PENDING).equals("true")) {
      hasPending = true;
      return Next.CONTINUE;
    }
    into.computeIfAbsent(keyOf(span, fields), any -> new Sum()).add(span, fields);
    return into.size() < MAX_ACTIVITIES ? Next.CONTINUE : Next.STOP;
  }

  private Key keyOf(SpanCursor span, SpanFields fields) {
    String nodeId = SpanSums.label(fields, ProcessIdentity.NODE_ID);
    NodeNames.Sender sender = names.add(span.series().resource(), nodeId, span.startEpochNanos());
    return new Key(sender, Activity.Type.of(span.series(), fields));
  }

  private Result result(Collection<Map.Entry<Key, Sum>> all, long readFrom) {
    List<Activity> activities = new ArrayList<>();
    Map<NodeKey, String> byKey = new HashMap<>();
    for (Map.Entry<Key, Sum> each : all) {
      NodeNames.Sender sender = each.getKey().sender();
      NodeKey node = names.key(sender);
      Sum sum = each.getValue();
      byKey.put(node, names.name(sender));
      activities.add(
          new Activity(
              node,
              sender.process(),
              each.getKey().type(),
              sum.first,
              sum.last,
              sum.count,
              sum.number,
              sum.details));
    }
    activities.removeIf(each -> each.process().isWatcher() && !each.node().isNamed());
    return new Result(activities, byKey, readFrom);
  }
}
