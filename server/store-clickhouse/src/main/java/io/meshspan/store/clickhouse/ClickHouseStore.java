package io.meshspan.store.clickhouse;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.AttributeKey;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.Operation;
import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.SharedDocuments;
import io.meshspan.store.SpanFeed;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanObserver;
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
 * <p>A batch is acknowledged once a server has it. A span that is sent twice may be stored twice:
 * traces and {@link #observe} have it once, but sums and counts include both. Fragments are merged,
 * and full traces cut, when a trace is read. Queries throw {@link StoreUnavailableException} if no
 * shard answers.
 */
public final class ClickHouseStore implements SpanStore {
  private static final int SPANS_PER_TRACE = 100_000;

  private final Session session;
  private final Writing writing;
  private final int spansPerTrace;

  /** What the views of a store share. */
  private record Writing(SpanWriter writer, SpanEncoder.Cache cache) {}

  private ClickHouseStore(Session session, Writing writing, int spansPerTrace) {
    this.session = session;
    this.writing = writing;
    this.spansPerTrace = spansPerTrace;
  }

  private static ClickHouseStore of(Servers servers, Tables tables, int spansPerTrace) {
    return new ClickHouseStore(
        new Session(new Shards(servers, warning -> {}), tables, new Catalog(tables), false),
        new Writing(new SpanWriter(servers, tables), new SpanEncoder.Cache()),
        spansPerTrace);
  }

  /**
   * Connects, and creates or migrates the tables. A server that is away is used once it answers.
   *
   * @throws ClickHouseException if a server cannot be used as it is, or none answers
   */
  public static ClickHouseStore open(ClickHouseOptions options) {
    return open(options, SPANS_PER_TRACE, line -> {});
  }

  /**
   * Connects with a limit and a log.
   *
   * @param spansPerTrace further spans of a trace are not read
   * @param log gets a line when a server goes away or comes back
   */
  public static ClickHouseStore open(
      ClickHouseOptions options, int spansPerTrace, Consumer<String> log) {
    return of(Servers.open(options, log), Tables.MAIN, spansPerTrace);
  }

  /** Opens the store for archived traces, which do not expire. Close it before this one. */
  public ClickHouseStore archive() {
    return of(session.shards().servers(), Tables.ARCHIVE, spansPerTrace);
  }

  @Override
  public ClickHouseStore withWarnings(Consumer<StoreWarning> listener) {
    return new ClickHouseStore(session.withWarnings(listener), writing, spansPerTrace);
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  Session session() {
    return session;
  }

  /** The spans that any process stores, as they arrive. */
  public SpanFeed feed() {
    return new BatchFeed(session);
  }

  /** Opens the documents that all processes share. They are closed with this store. */
  public SharedDocuments documents() {
    return new DocumentTable(session.shards().servers());
  }

  /** For how long the oldest batch that is being appended has waited. Does not block. */
  public Duration writeDelay() {
    return writing.writer().delay();
  }

  /** Why spans cannot be stored now. Does not block. */
  public Optional<String> error() {
    List<Server> all = session.shards().servers().all();
    return all.stream().anyMatch(Server::isUp) ? writing.writer().error() : serverErrors();
  }

  /** Why some servers are not used now. Does not block. */
  public Optional<String> serverErrors() {
    List<ClickHouseException> failures =
        session.shards().servers().all().stream().flatMap(each -> each.failure().stream()).toList();
    return failures.isEmpty() ? Optional.empty() : Optional.of(Servers.messages(failures));
  }

  /** How long the tables keep spans, at least. */
  public Duration keepFor() {
    return session.shards().servers().keepFor();
  }

  /** The size of the tables on one replica of each shard. */
  public long bytes() {
    return Statistics.bytes(session);
  }

  @Override
  public AppendOutcome append(List<Span> batch) {
    if (batch.isEmpty()) {
      return new AppendOutcome.Stored(0, 0, 0);
    }
    return switch (writing.writer().write(SpanEncoder.encode(batch, writing.cache()))) {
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

  private TraceLookup lookup() {
    return new TraceLookup(session, spansPerTrace);
  }

  @Override
  public Optional<Trace> trace(TraceId id) {
    return lookup().read(lookup().locate(Set.of(id)), () -> Next.CONTINUE).orElseThrow().stream()
        .findFirst();
  }

  @Override
  public boolean contains(TraceId id) {
    return !lookup().locate(Set.of(id)).isEmpty();
  }

  @Override
  public OptionalLong earliestStart() {
    return Statistics.earliestStart(session);
  }

  @Override
  public void scan(TraceFilter filter, TraceVisitor visitor) {
    new TraceScan(session, lookup(), filter, TraceIdSample.ALL, visitor).run();
  }

  @Override
  public void observe(SpanProjection projection, SpanObserver observer) {
    new SpanScan(session, projection).observe(observer);
  }

  @Override
  public void sum(SpanProjection projection, SpanGrouping grouping, SpanObserver observer) {
    new SpanScan(session, projection).sum(grouping, observer);
  }

  @Override
  public void sample(TraceFilter filter, TraceIdSample sample, TraceVisitor visitor) {
    TimeRange range = Samples.withMargin(filter.range());
    if (sample.isAll() || Samples.spansIn(session, range) / sample.oneIn() > Samples.MAX_SPANS) {
      new TraceScan(session, lookup(), filter, sample, visitor).run();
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
    Calls.read(session, range, observer);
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
    return session.shards().list(sql, RowReader::string).stream()
        .flatMap(key -> Fields.attributeOf(key).stream())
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
    return Rollups.read(session, range, false);
  }

  @Override
  public List<SpanRollup> rollupsByName(TimeRange range, Predicate<String> names) {
    return Rollups.read(session, range, true).stream()
        .filter(each -> names.test(each.name()))
        .toList();
  }

  @Override
  public StoreCounts counts() {
    return Statistics.counts(session);
  }

  @Override
  public void close() {
    writing.writer().close();
    if (session.tables().equals(Tables.MAIN)) {
      session.shards().servers().close();
    }
  }
}
