package io.meshspan.query;

import io.meshspan.model.requests.OperationNames;
import io.meshspan.query.limits.Completeness;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.limits.MemoryLimitException;
import io.meshspan.query.limits.MemoryLimiter;
import io.meshspan.query.limits.QueryClient;
import io.meshspan.query.limits.QueryContext;
import io.meshspan.query.limits.StoreWarnings;
import io.meshspan.query.names.ConventionRegistry;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.query.names.RenamedAttributes;
import io.meshspan.query.names.ServerAddresses;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.query.nodes.ResourcePredicates;
import io.meshspan.query.search.SpanFilter;
import io.meshspan.query.search.TraceLimit;
import io.meshspan.query.search.TraceReader;
import io.meshspan.query.search.TraceSearch;
import io.meshspan.query.traceql.plan.SpanAccess;
import io.meshspan.store.AttributeKey;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.Operation;
import io.meshspan.store.SeriesExtent;
import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.SpanCountObserver;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.SpanStore;
import io.meshspan.store.StoreCounts;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Entry point for queries. Thread-safe, except for instances returned by {@link #askedBy}. */
public final class QueryService implements SpanAccess {
  private static final long MARGIN_NANOS = Duration.ofMinutes(10).toNanos();
  private static final Duration SCAN_TIME = Duration.ofSeconds(20);

  private final SpanStore store;
  private final MemoryLimiter limiter;
  private final Duration scanTime;
  private final Optional<QueryContext> context;
  private final Shared shared;
  private final Optional<MeshId> mesh;

  /** What all services that are derived from one have in common. */
  private record Shared(
      Optional<TraceArchive> archive,
      ServerAddresses addresses,
      NodeDirectory nodes,
      Map<Class<?>, Object> byType) {}

  private QueryService(
      SpanStore store,
      MemoryLimiter limiter,
      Duration scanTime,
      Optional<QueryContext> context,
      Shared shared,
      Optional<MeshId> mesh) {
    this.store = store;
    this.limiter = limiter;
    this.scanTime = scanTime;
    this.context = context;
    this.shared = shared;
    this.mesh = mesh;
  }

  /** Creates a service for a store, which the caller closes. */
  public static QueryService of(SpanStore store) {
    return of(store, ConventionRegistry.BUILT_IN);
  }

  /** Creates a service that knows the families of this registry. */
  public static QueryService of(SpanStore store, ConventionRegistry registry) {
    FamilyClassifier classifier =
        registry.equals(ConventionRegistry.BUILT_IN)
            ? FamilyClassifier.BUILT_IN
            : new FamilyClassifier(registry);
    Map<Class<?>, Object> byType =
        new ConcurrentHashMap<>(Map.of(FamilyClassifier.class, classifier));
    Shared shared =
        new Shared(Optional.empty(), new ServerAddresses(0), new NodeDirectory(), byType);
    return new QueryService(
        store, MemoryLimiter.unlimited(), SCAN_TIME, Optional.empty(), shared, Optional.empty());
  }

  /** Also finds traces in this archive if the store no longer has them. */
  public QueryService withArchive(TraceArchive other) {
    return with(new Shared(Optional.of(other), shared.addresses, shared.nodes, shared.byType));
  }

  /** Limits the number of concurrent queries that read whole traces. */
  public QueryService withLimiter(MemoryLimiter other) {
    return new QueryService(store, other, scanTime, context, shared, mesh);
  }

  /** Uses these addresses to name called processes. */
  public QueryService withAddresses(ServerAddresses others) {
    return with(new Shared(shared.archive, others, shared.nodes, shared.byType));
  }

  /** Uses this directory to name nodes. */
  public QueryService withNodes(NodeDirectory others) {
    return with(new Shared(shared.archive, shared.addresses, others, shared.byType));
  }

  /** Uses the routes that others have learned too. */
  public QueryService withOperationNames(OperationNames others) {
    Map<Class<?>, Object> byType = new ConcurrentHashMap<>(shared.byType);
    byType.put(OperationNames.class, others);
    return with(new Shared(shared.archive, shared.addresses, shared.nodes, byType));
  }

  private QueryService with(Shared other) {
    return new QueryService(store, limiter, scanTime, context, other, mesh);
  }

  /**
   * Restricts searches, scans, rollups and calls between instances to one mesh. A trace that has a
   * matching span in the mesh is read whole. Rollups then read each span.
   */
  public QueryService inMesh(MeshId only) {
    return new QueryService(store, limiter, scanTime, context, shared, Optional.of(only));
  }

  /** Undoes {@link #inMesh}. */
  public QueryService inAllMeshes() {
    return new QueryService(store, limiter, scanTime, context, shared, Optional.empty());
  }

  /** The mesh of {@link #inMesh}; empty for all. */
  public Optional<MeshId> mesh() {
    return mesh;
  }

  /** Restricts a condition to the spans of {@link #mesh}. */
  public SpanPredicate withinMesh(SpanPredicate test) {
    return mesh.map(
            only -> test.and(ResourcePredicates.cached(each -> MeshId.of(each).equals(only))))
        .orElse(test);
  }

  private SpanProjection withinMesh(SpanProjection all) {
    return new SpanProjection(all.range(), withinMesh(all.predicate()), all.keys());
  }

  private TraceFilter withinMesh(TraceFilter all) {
    return new TraceFilter(all.range(), withinMesh(all.predicate()), all.keys());
  }

  public FamilyClassifier classifier() {
    return (FamilyClassifier) shared.byType.get(FamilyClassifier.class);
  }

  /** Names operations as earlier queries did, so that a route has one name on all pages. */
  public OperationNames operationNames() {
    return shared(OperationNames.class, OperationNames::new);
  }

  public NodeDirectory nodes() {
    return shared.nodes;
  }

  /**
   * Returns the one instance of a type that all services derived from the same {@link #of} share. A
   * view keeps state between queries in it, so it must be thread-safe.
   */
  public <T> T shared(Class<T> type, Supplier<T> create) {
    return type.cast(shared.byType.computeIfAbsent(type, any -> create.get()));
  }

  /** Sets the time limit of scans, 20 s by default. */
  public QueryService withScanTime(Duration limit) {
    return new QueryService(store, limiter, limit, context, shared, mesh);
  }

  /**
   * Returns a service for one client and one thread. Its queries throw {@link
   * java.util.concurrent.CancellationException} when the client has disconnected, and {@link
   * MemoryLimitException} when too many others are running. The store's warnings go to the client.
   */
  public QueryService askedBy(QueryClient client) {
    QueryContext own = new QueryContext(client, client.warnings(), limiter);
    SpanStore view = store.withWarnings(client.warnings()::add).withPermit(own::runWithPermit);
    return new QueryService(view, limiter, scanTime, Optional.of(own), shared, mesh);
  }

  /** The store's warnings so far, for the client of {@link #askedBy}. */
  public StoreWarnings warnings() {
    return context.map(QueryContext::warnings).orElseGet(StoreWarnings::new);
  }

  /** Tells the client that a scan has stopped early, and what follows from that. */
  public void warnOfTimeLimit(String effect) {
    warnings()
        .add(new StoreWarning(StoreWarning.Kind.PARTIAL, "A query ran out of time. " + effect));
  }

  /** The time limit of a scan. */
  public Duration scanTime() {
    return scanTime;
  }

  /** Starts the time limit of one of so many parts of a scan. */
  public Deadline deadline(int parts) {
    Duration time = scanTime.dividedBy(parts);
    return store.isRemote() ? new Deadline(time) : Deadline.ofProcessorTime(time);
  }

  /** For the classes of this package, which apply the mesh and the checks themselves. */
  SpanStore store() {
    return store;
  }

  QueryContext context() {
    return context.orElseGet(() -> new QueryContext(() -> true, new StoreWarnings(), limiter));
  }

  /**
   * Passes the traces with a matching span to the reader, newest first, up to the limit of the
   * query and within the time limit. The reader's time does not count.
   */
  public Completeness search(TraceQuery query, TraceReader reader) throws IOException {
    return search(query, SpanFilter.NONE, TraceLimit.newest(query.limit()), reader);
  }

  /**
   * Passes only the traces that also have a span in the time range that matches the filter. The
   * limit replaces that of the query.
   */
  public Completeness search(
      TraceQuery query, SpanFilter filter, TraceLimit limit, TraceReader reader)
      throws IOException {
    TraceSearch search = new TraceSearch(limit, reader, deadline(1));
    SpanPredicate required =
        RenamedAttributes.byEveryName(query.predicate().and(filter.required()));
    TraceVisitor matching =
        TraceVisitor.asLongAs(
            () -> search.onIdle() == TraceVisitor.Next.CONTINUE,
            trace ->
                filter.matchesSpanOf(trace, query.range()) ? search.visit(trace) : search.onIdle());
    return search.run(() -> scan(new TraceFilter(query.range(), required), matching));
  }

  /** Passes all matching traces to the visitor, newest start first. */
  public void scan(TraceFilter filter, TraceVisitor visitor) {
    QueryContext current = context();
    current.runWithPermit(() -> store.scan(withinMesh(filter), current.checkingTraces(visitor)));
  }

  /**
   * Passes the traces that have a span in the time range and a span that matches the predicate.
   * They can include others, which the visitor must filter. Traces whose matching spans are all
   * more than ten minutes outside the range are not found.
   */
  @Override
  public void scan(TimeRange range, SpanPredicate required, TraceVisitor visitor) {
    TraceFilter inRange = TraceFilter.of(range);
    if (required.equals(SpanPredicate.anything())) {
      scan(inRange, visitor);
    } else {
      scanWithMargin(new TraceFilter(range, required), inRange::matches, visitor);
    }
  }

  /**
   * Passes the traces that overlap the time range and have a span that matches the predicate.
   * Traces whose matching spans all start more than ten minutes outside the range are not found.
   */
  public void scanOverlapping(TraceFilter filter, TraceVisitor visitor) {
    TimeRange range = filter.range();
    scanWithMargin(
        filter,
        trace -> range.overlaps(new TimeRange(trace.startEpochNanos(), trace.endEpochNanos())),
        visitor);
  }

  private void scanWithMargin(TraceFilter filter, Predicate<Trace> isMatch, TraceVisitor visitor) {
    scan(
        new TraceFilter(filter.range().widenedBy(MARGIN_NANOS), filter.predicate(), filter.keys()),
        TraceVisitor.asLongAs(
            () -> visitor.onIdle() == TraceVisitor.Next.CONTINUE,
            trace -> isMatch.test(trace) ? visitor.visit(trace) : TraceVisitor.Next.CONTINUE));
  }

  /** Passes single spans to the observer, in any order. */
  @Override
  public void observe(SpanProjection projection, SpanObserver observer) {
    store.observe(withinMesh(projection), context().checkingSpans(observer));
  }

  /** See {@link SpanStore#observeSample}. */
  public void observeSample(
      SpanProjection projection, TraceIdSample sample, SpanObserver observer) {
    store.observeSample(withinMesh(projection), sample, context().checkingSpans(observer));
  }

  /** See {@link SpanStore#observeSlowest}. */
  public void observeSlowest(SpanProjection projection, int traces, SpanObserver observer) {
    store.observeSlowest(withinMesh(projection), traces, context().checkingSpans(observer));
  }

  @Override
  public void sum(SpanProjection projection, SpanGrouping grouping, SpanObserver observer) {
    store.sum(withinMesh(projection), grouping, context().checkingSpans(observer));
  }

  /** See {@link SpanStore#traces}. */
  public void traces(List<TraceId> ids, TraceVisitor visitor) {
    QueryContext current = context();
    current.runWithPermit(() -> store.traces(ids, current.checkingTraces(visitor)));
  }

  /** See {@link SpanStore#count}. */
  public void count(
      TimeRange range, SpanPredicate predicate, long stepNanos, SpanCountObserver observer) {
    store.count(range, withinMesh(predicate), stepNanos, context().checkingCounts(observer));
  }

  /** See {@link SpanStore#extents}. */
  public Optional<List<SeriesExtent>> extents(TimeRange range, List<String> keys) {
    Predicate<SeriesExtent> isInMesh =
        each ->
            mesh.isEmpty() || mesh.get().equals(nodes().processOf(each.series().resource()).mesh());
    return store.extents(range, keys).map(all -> all.stream().filter(isInMesh).toList());
  }

  /** Passes the matching traces of a {@link TraceIdSample} to the visitor, in any order. */
  public void sample(TraceFilter filter, TraceIdSample sample, TraceVisitor visitor) {
    QueryContext current = context();
    current.runWithPermit(
        () -> store.sample(withinMesh(filter), sample, current.checkingTraces(visitor)));
  }

  /** See {@link SpanStore#isRemote}. */
  public boolean isStoreRemote() {
    return store.isRemote();
  }

  @Override
  public Optional<List<SpanRollup>> rollups(TimeRange range, int most) {
    return new Rollups(this).upTo(most, range);
  }

  /** See {@link SpanStore#countSpans}. */
  public long countSpansOfAllMeshes(TimeRange range) {
    return store.countSpans(range);
  }

  /** The earliest start of a stored span, in nanoseconds since 1970. */
  public OptionalLong earliestStart() {
    return store.earliestStart();
  }

  @Override
  public Set<AttributeKey> keys(TimeRange range) {
    return store.keys(range);
  }

  /**
   * Reads a trace, also from the archive.
   *
   * @return false if it does not exist
   */
  public boolean trace(TraceId id, TraceReader reader) throws IOException {
    return new TraceLoader(store, shared.archive, context()).read(id, reader);
  }

  /**
   * Returns the service with which a {@link TraceReader} may read one more trace. The reader of a
   * large trace holds a permit that covers two traces, and must not wait for another.
   */
  public QueryService whileReading(Trace trace) {
    return TraceLoader.isSmall(trace) ? this : withLimiter(MemoryLimiter.unlimited());
  }

  /** Copies a trace to the archive. Returns empty if the trace or the archive does not exist. */
  public Optional<TraceArchive.Outcome> archive(TraceId id) {
    return new TraceLoader(store, shared.archive, context()).copyToArchive(id);
  }

  /** Returns the links that point to spans of a trace. */
  public List<IncomingLink> linksTo(Set<TraceId> ids) {
    return store.linksTo(ids);
  }

  /** Returns the names of all services, sorted. */
  public List<String> services() {
    return store.services();
  }

  /** Returns the operations of a service, sorted by name. */
  public List<Operation> operations(String service) {
    return store.operations(service);
  }

  /** Returns the operations of all services, sorted. */
  public SortedMap<String, List<Operation>> operationsByService() {
    return store.operationsByService();
  }

  /** The spans of a remote store are joined in this process, which needs a memory permit. */
  public void readCalls(TimeRange range, ServiceCallObserver observer) {
    QueryContext current = context();
    Executor permit = store.isRemote() ? current::runWithPermit : Runnable::run;
    permit.execute(() -> store.calls(range, current.checkingCalls(observer)));
  }

  /** Returns the process that a client span called, if its address is known. */
  public Optional<ServerAddresses.Server> calledBy(Span client) {
    return shared.addresses.calledBy(client);
  }

  public StoreCounts counts() {
    return store.counts();
  }
}
