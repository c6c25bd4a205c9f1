package io.meshspan.store.clickhouse;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.AttributeKey;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.NameCount;
import io.meshspan.store.Operation;
import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.SharedDocuments;
import io.meshspan.store.SpanCountObserver;
import io.meshspan.store.SpanFeed;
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
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.FragmentMerger;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.EnumCodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A store in ClickHouse. Any number of processes can use the same database.
 *
 * <p>A batch is acknowledged once a server has it. A span that is sent twice is stored twice unless
 * {@link RepeatCheck} finds its batch: traces and {@link #observe} deduplicate it, but rollups and
 * counts do not. Fragments are merged, and oversized traces truncated, when a trace is read.
 * Queries throw {@link StoreUnavailableException} if no shard answers.
 */
public final class ClickHouseStore implements SpanStore {
  private static final int SPANS_PER_TRACE = 100_000;

  private final QuerySession session;
  private final WritePath writePath;
  private final int spansPerTrace;

  /** The write path, shared by a store and its {@link #withWarnings} views. */
  private record WritePath(SpanWriter writer, SpanEncoder.Cache cache) {}

  private ClickHouseStore(QuerySession session, WritePath writePath, int spansPerTrace) {
    this.session = session;
    this.writePath = writePath;
    this.spansPerTrace = spansPerTrace;
  }

  private static ClickHouseStore of(ServerPool servers, TableNames tables, int spansPerTrace) {
    return new ClickHouseStore(
        new QuerySession(
            new Shards(servers, warning -> {}),
            tables,
            new Catalog(tables, System::nanoTime),
            false),
        new WritePath(new SpanWriter(servers, tables), new SpanEncoder.Cache()),
        spansPerTrace);
  }

  /**
   * Connects, and creates or migrates the tables. A server that is down is used once it answers.
   *
   * @throws ClickHouseException if a server is misconfigured, or none answers
   */
  public static ClickHouseStore open(ClickHouseOptions options) {
    return open(options, SPANS_PER_TRACE, line -> {});
  }

  /**
   * Like {@link #open(ClickHouseOptions)}, with a limit per trace and a log.
   *
   * @param spansPerTrace further spans of a trace are not read
   * @param log receives a message when a server goes down or recovers
   */
  public static ClickHouseStore open(
      ClickHouseOptions options, int spansPerTrace, Consumer<String> log) {
    return of(ServerPool.open(options, log), TableNames.MAIN, spansPerTrace);
  }

  /** Opens the store for archived traces, which do not expire. Close it before this one. */
  public ClickHouseStore archive() {
    return of(session.shards().servers(), TableNames.ARCHIVE, spansPerTrace);
  }

  @Override
  public ClickHouseStore withWarnings(Consumer<StoreWarning> listener) {
    return new ClickHouseStore(session.withWarnings(listener), writePath, spansPerTrace);
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  QuerySession session() {
    return session;
  }

  /** Returns the feed of the spans that any process stores. */
  public SpanFeed feed() {
    return new BatchFeed(session);
  }

  /** Opens the documents that all processes share. They are closed with this store. */
  public SharedDocuments documents() {
    return new DocumentTable(session.shards().servers());
  }

  /** How long the oldest pending append has waited. Does not block. */
  public Duration writeDelay() {
    return writePath.writer().delay();
  }

  /** The error that currently prevents writes, if any. Does not block. */
  public Optional<String> error() {
    List<ClickHouseServer> all = session.shards().servers().all();
    return all.stream().anyMatch(ClickHouseServer::isUp)
        ? writePath.writer().error()
        : serverErrors();
  }

  /** The problems of servers that are down, read-only, behind or not listed. Does not block. */
  public Optional<String> serverErrors() {
    ServerPool servers = session.shards().servers();
    return Stream.concat(
            servers.all().stream().flatMap(each -> each.problem().stream()),
            servers.unknownShardErrors())
        .reduce((one, other) -> one + ". " + other);
  }

  /** The minimum time for which the tables keep spans. */
  public Duration keepFor() {
    return session.shards().servers().keepFor();
  }

  /** The size of the tables on one replica of each shard. */
  public long bytes() {
    return StatisticsQueries.bytes(session);
  }

  @Override
  public AppendOutcome append(List<Span> batch) {
    if (batch.isEmpty()) {
      return new AppendOutcome.Stored(0, 0, 0);
    }
    return switch (writePath.writer().write(SpanEncoder.encode(batch, writePath.cache()))) {
      case STORED ->
          new AppendOutcome.Stored(
              batch.size(),
              0,
              0,
              0,
              batch.stream()
                  .filter(span -> span.fragment().isPresent() && FragmentMerger.isComplete(span))
                  .toList());
      case DUPLICATE -> new AppendOutcome.Stored(0, batch.size(), 0);
      case UNAVAILABLE -> new AppendOutcome.Refused(AppendOutcome.Reason.UNAVAILABLE);
      case CLOSED -> new AppendOutcome.Refused(AppendOutcome.Reason.CLOSED);
    };
  }

  private SqlTraceReader lookup() {
    return new SqlTraceReader(session, spansPerTrace);
  }

  @Override
  public Optional<Trace> trace(TraceId id) {
    return lookup().read(lookup().locate(Set.of(id)), () -> Next.CONTINUE).orElseThrow().stream()
        .findFirst();
  }

  @Override
  public void traces(List<TraceId> ids, TraceVisitor visitor) {
    lookup().visit(ids, visitor);
  }

  @Override
  public boolean contains(TraceId id) {
    return !lookup().locate(Set.of(id)).isEmpty();
  }

  @Override
  public OptionalLong earliestStart() {
    return StatisticsQueries.earliestStart(session);
  }

  @Override
  public void scan(TraceFilter filter, TraceVisitor visitor) {
    new SqlTraceScan(session, lookup(), filter, TraceIdSample.ALL, visitor).run();
  }

  @Override
  public void observe(SpanProjection projection, SpanObserver observer) {
    new SqlSpanScan(session, projection).observe(observer);
  }

  @Override
  public void observeSample(
      SpanProjection projection, TraceIdSample sample, SpanObserver observer) {
    new SqlSpanScan(session, projection).observe(sample, observer);
  }

  @Override
  public void observeSlowest(SpanProjection projection, int traces, SpanObserver observer) {
    new SqlSpanScan(session, projection).observeSlowest(traces, observer);
  }

  @Override
  public void sum(SpanProjection projection, SpanGrouping grouping, SpanObserver observer) {
    new SqlSpanScan(session, projection).sum(grouping, observer);
  }

  @Override
  public void count(
      TimeRange range, SpanPredicate predicate, long stepNanos, SpanCountObserver observer) {
    new SqlSpanScan(session, SpanProjection.of(range, predicate)).count(stepNanos, observer);
  }

  @Override
  public void sample(TraceFilter filter, TraceIdSample sample, TraceVisitor visitor) {
    TimeRange range = SampleLimits.withMargin(filter.range());
    if (sample.isAll()
        || SampleLimits.spansIn(session, range) / sample.oneIn() > SampleLimits.MAX_SPANS) {
      new SqlTraceScan(session, lookup(), filter, sample, visitor).run();
      return;
    }
    for (Trace trace : lookup().readAll(range, sample, visitor::onIdle)) {
      if (filter.matches(trace) && visitor.visit(trace) == Next.STOP) {
        return;
      }
    }
  }

  @Override
  public void calls(TimeRange range, ServiceCallObserver observer) {
    ServiceCallQuery.read(session, range, observer);
  }

  @Override
  public Set<AttributeKey> keys(TimeRange range) {
    Sql sql =
        new Sql()
            .select(
                "name FROM "
                    + session.tables().catalog()
                    + " WHERE sort = "
                    + CatalogEntry.KEY
                    + " AND id BETWEEN "
                    + CatalogEntry.periodOf(range.startEpochNanos())
                    + " AND "
                    + CatalogEntry.periodOf(range.endEpochNanos())
                    + " GROUP BY name");
    return session.shards().list(sql, RowBinaryReader::string).stream()
        .flatMap(key -> FieldColumns.attributeOf(key).stream())
        .collect(Collectors.toSet());
  }

  @Override
  public List<String> services() {
    return operations().map(CatalogEntry::body).distinct().sorted().toList();
  }

  @Override
  public List<Operation> operations(String service) {
    return sorted(operations().filter(each -> each.body().equals(service)).toList());
  }

  @Override
  public SortedMap<String, List<Operation>> operationsByService() {
    SortedMap<String, List<Operation>> all = new TreeMap<>();
    operations()
        .collect(Collectors.groupingBy(CatalogEntry::body))
        .forEach((service, entries) -> all.put(service, sorted(entries)));
    return all;
  }

  private static List<Operation> sorted(List<CatalogEntry> operations) {
    return operations.stream()
        .map(each -> new Operation(each.name(), EnumCodes.KINDS.get((int) each.id())))
        .sorted(Comparator.comparing(Operation::name).thenComparing(Operation::kind))
        .toList();
  }

  private Stream<CatalogEntry> operations() {
    Catalog.Content catalog = session.catalog();
    if (!catalog.isComplete()) {
      session
          .shards()
          .warn(
              StoreWarning.Kind.PARTIAL,
              "There are too many resources and span names to list all services and operations. Keep ids out of span names.");
    }
    return catalog.operations().stream();
  }

  @Override
  public List<IncomingLink> linksTo(Set<TraceId> ids) {
    return lookup().linksTo(ids);
  }

  @Override
  public List<SpanRollup> rollups(TimeRange range) {
    return rollups(range, Integer.MAX_VALUE).orElseThrow();
  }

  @Override
  public Optional<List<SpanRollup>> rollups(TimeRange range, int maxSize) {
    return RollupQuery.list(session, range, maxSize);
  }

  @Override
  public void forEachRollupByService(
      TimeRange range, Predicate<String> names, Consumer<SpanRollup> consumer) {
    RollupQuery.forEach(session, range, RollupQuery.BY_MINUTE_AND_SERIES, names, consumer);
  }

  @Override
  public void forEachRollupByName(
      TimeRange range, Predicate<String> names, Consumer<SpanRollup> consumer) {
    RollupQuery.forEach(session, range, RollupQuery.BY_MINUTE_AND_NAME, names, consumer);
  }

  @Override
  public List<NameCount> countByName(TimeRange range) {
    return NameCount.of(totals(range, RollupQuery.BY_NAME));
  }

  @Override
  public long countSpans(TimeRange range) {
    return totals(range, RollupQuery.BY_STATUS_ONLY).stream().mapToLong(SpanRollup::spans).sum();
  }

  private List<SpanRollup> totals(TimeRange range, String grouping) {
    List<SpanRollup> all = new ArrayList<>();
    RollupQuery.forEach(session, range, grouping, name -> true, all::add);
    return all;
  }

  @Override
  public StoreCounts counts() {
    return StatisticsQueries.counts(session);
  }

  @Override
  public void close() {
    writePath.writer().close();
    if (session.tables().equals(TableNames.MAIN)) {
      session.shards().servers().close();
    }
  }
}
