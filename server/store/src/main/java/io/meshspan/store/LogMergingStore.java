package io.meshspan.store;

import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A view of a store that shows {@link LogSpans log records} as events of their spans, and never as
 * spans. Until the store has a record, queries reach it unchanged. Thread-safe.
 */
public final class LogMergingStore implements SpanStore {
  private static final Predicate<String> IS_SPAN = name -> !name.equals(LogSpans.NAME);
  private static final SpanPredicate SPANS = new SpanPredicate.OnName(IS_SPAN);
  private static final SpanPredicate RECORDS = new SpanPredicate.OnName(IS_SPAN.negate());

  /** A search finds a span by the records that it logged within this time after the range. */
  private static final long MARGIN_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final SpanStore store;
  private final Presence logs;
  private final Executor permit;

  public LogMergingStore(SpanStore store) {
    this(store, new Presence(store), Runnable::run);
  }

  private LogMergingStore(SpanStore store, Presence logs, Executor permit) {
    this.store = store;
    this.logs = logs;
    this.permit = permit;
  }

  /** Whether a store has had log data. Another backend may add the first to a remote store. */
  private static final class Presence {
    private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SpanStore store;
    private volatile boolean isSeen;
    private volatile OptionalLong checkedAt = OptionalLong.empty();

    Presence(SpanStore store) {
      this.store = store;
    }

    boolean exist() {
      long now = System.nanoTime();
      if (!isSeen
          && (checkedAt.isEmpty()
              || (store.isRemote() && now - checkedAt.getAsLong() > RECHECK_NANOS))) {
        if (store.operationsByService().values().stream()
            .flatMap(List::stream)
            .anyMatch(each -> !IS_SPAN.test(each.name()))) {
          isSeen = true;
        }
        checkedAt = OptionalLong.of(now);
      }
      return isSeen;
    }
  }

  @Override
  public AppendOutcome append(List<Span> batch) {
    if (!logs.isSeen && batch.stream().anyMatch(LogSpans::isLog)) {
      logs.isSeen = true;
    }
    return store.append(batch);
  }

  @Override
  public Optional<Trace> trace(TraceId id) {
    return store.trace(id).flatMap(LogSpans::merge);
  }

  @Override
  public void traces(List<TraceId> ids, TraceVisitor visitor) {
    store.traces(ids, merging(TraceFilter.of(TimeRange.ALWAYS), visitor));
  }

  @Override
  public boolean contains(TraceId id) {
    return logs.exist() ? trace(id).isPresent() : store.contains(id);
  }

  @Override
  public boolean isKnown(TraceId id) {
    return store.isKnown(id);
  }

  @Override
  public void scan(TraceFilter filter, TraceVisitor visitor) {
    store.scan(withRecords(filter), merging(filter, visitor));
  }

  @Override
  public void sample(TraceFilter filter, TraceIdSample sample, TraceVisitor visitor) {
    store.sample(withRecords(filter), sample, merging(filter, visitor));
  }

  private TraceFilter withRecords(TraceFilter filter) {
    if (!logs.exist()) {
      return filter;
    }
    SpanPredicate spans = filter.predicate().and(SPANS);
    Predicate<String> keys = filter.keys().or(key -> key.startsWith(LogSpans.PREFIX));
    return recordsFor(filter.predicate())
        .map(
            records ->
                new SpanPredicate.Any(
                    List.of(spans.and(new SpanPredicate.OnStart(filter.range())), records)))
        .map(either -> new TraceFilter(filter.range().widenedBy(MARGIN_NANOS), either, keys))
        .orElseGet(() -> new TraceFilter(filter.range(), spans, keys));
  }

  /**
   * Predicates have no negation, so only a record that meets a condition on events adds a match.
   */
  private static Optional<SpanPredicate> recordsFor(SpanPredicate predicate) {
    List<SpanPredicate> conditions = onEvents(predicate).toList();
    return conditions.isEmpty()
        ? Optional.empty()
        : Optional.of(RECORDS.and(new SpanPredicate.Any(conditions)));
  }

  private static Stream<SpanPredicate> onEvents(SpanPredicate predicate) {
    if (predicate instanceof SpanPredicate.All all) {
      return all.of().stream().flatMap(LogMergingStore::onEvents);
    } else if (predicate instanceof SpanPredicate.Any any) {
      return any.of().stream().flatMap(LogMergingStore::onEvents);
    } else if (predicate instanceof SpanPredicate.WithRelative related) {
      return Stream.concat(onEvents(related.self()), onEvents(related.relative()));
    } else if (predicate instanceof SpanPredicate.OnAttribute it
        && it.places().contains(SpanPredicate.Place.EVENT)) {
      return Stream.of(
          new SpanPredicate.OnAttribute(
              Set.of(SpanPredicate.Place.EVENT), it.key(), it.accepts(), it.bound()));
    }
    return predicate instanceof SpanPredicate.OnText text
            && text.field() == TextField.EVENT_NAME
            && Set.of(LogSpans.LOG_EVENT, LogSpans.EXCEPTION_EVENT).contains(text.text())
        ? Stream.of(predicate)
        : Stream.empty();
  }

  private static TraceVisitor merging(TraceFilter filter, TraceVisitor visitor) {
    return TraceVisitor.asLongAs(
        () -> visitor.onIdle() == Next.CONTINUE,
        stored ->
            LogSpans.merge(stored)
                .filter(it -> it.spans().size() == stored.spans().size() || filter.matches(it))
                .map(visitor::visit)
                .orElseGet(visitor::onIdle));
  }

  /**
   * Reports the spans that match only with their records. The store's columns have all others, so
   * only traces with a matching record are read.
   *
   * @return false if the observer has stopped the scan
   */
  private boolean observeLogged(
      SpanProjection projection, TraceIdSample sample, SpanObserver observer) {
    Optional<SpanPredicate> records = recordsFor(projection.predicate());
    if (records.isEmpty() || !logs.exist()) {
      return true;
    }
    TimeRange range = projection.range().widenedBy(MARGIN_NANOS);
    AtomicBoolean isFound = new AtomicBoolean();
    AtomicBoolean isStopped = new AtomicBoolean();
    Predicate<Next> continues =
        next -> isStopped.compareAndSet(false, next == Next.STOP) && next == Next.CONTINUE;
    BooleanSupplier isActive = () -> continues.test(observer.onIdle());
    store.observe(
        SpanProjection.of(range, records.get()),
        SpanObserver.asLongAs(
            isActive,
            any -> {
              isFound.set(true);
              return Next.STOP;
            }));
    TraceVisitor visitor =
        stored -> {
          List<Span> own = LogSpans.without(stored.spans());
          List<Span> merged = LogSpans.merge(stored).map(Trace::spans).orElse(own);
          for (int i = 0; i < own.size(); i++) {
            if (projection.matches(merged.get(i))
                && !projection.matches(own.get(i))
                && !continues.test(
                    observer.accept(SpanCursor.of(merged.get(i), projection.keys())))) {
              return Next.STOP;
            }
          }
          return isActive.getAsBoolean() ? Next.CONTINUE : Next.STOP;
        };
    if (isFound.get()) {
      permit.execute(
          () ->
              store.sample(
                  new TraceFilter(range, records.get()),
                  sample,
                  TraceVisitor.asLongAs(isActive, visitor)));
    }
    return !isStopped.get();
  }

  private SpanPredicate onlySpans(SpanPredicate predicate) {
    return logs.exist() ? predicate.and(SPANS) : predicate;
  }

  private SpanProjection onlySpans(SpanProjection all) {
    return new SpanProjection(all.range(), onlySpans(all.predicate()), all.keys());
  }

  @Override
  public void observe(SpanProjection projection, SpanObserver observer) {
    if (observeLogged(projection, TraceIdSample.ALL, observer)) {
      store.observe(onlySpans(projection), observer);
    }
  }

  @Override
  public void observeSample(
      SpanProjection projection, TraceIdSample sample, SpanObserver observer) {
    if (observeLogged(projection, sample, observer)) {
      store.observeSample(onlySpans(projection), sample, observer);
    }
  }

  @Override
  public void observeSlowest(SpanProjection projection, int traces, SpanObserver observer) {
    if (observeLogged(projection, TraceIdSample.ALL, observer)) {
      store.observeSlowest(onlySpans(projection), traces, observer);
    }
  }

  @Override
  public void sum(SpanProjection projection, SpanGrouping grouping, SpanObserver observer) {
    if (observeLogged(projection, TraceIdSample.ALL, observer)) {
      store.sum(onlySpans(projection), grouping, observer);
    }
  }

  @Override
  public void count(
      TimeRange range, SpanPredicate predicate, long stepNanos, SpanCountObserver observer) {
    if (observeLogged(
        SpanProjection.of(range, predicate), TraceIdSample.ALL, observer.ofSingleSpans())) {
      store.count(range, onlySpans(predicate), stepNanos, observer);
    }
  }

  @Override
  public Optional<List<SeriesExtent>> extents(TimeRange range, List<String> keys) {
    return store.extents(range, keys).map(all -> ofSpans(all, each -> each.series().name()));
  }

  @Override
  public Set<AttributeKey> keys(TimeRange range) {
    return store.keys(range).stream()
        .filter(each -> !each.key().startsWith(LogSpans.PREFIX))
        .collect(Collectors.toSet());
  }

  @Override
  public List<String> services() {
    return logs.exist() ? List.copyOf(operationsByService().keySet()) : store.services();
  }

  @Override
  public List<Operation> operations(String service) {
    return ofSpans(store.operations(service), Operation::name);
  }

  @Override
  public SortedMap<String, List<Operation>> operationsByService() {
    SortedMap<String, List<Operation>> all = new TreeMap<>(store.operationsByService());
    all.replaceAll((service, operations) -> ofSpans(operations, Operation::name));
    all.values().removeIf(List::isEmpty);
    return all;
  }

  private static <T> List<T> ofSpans(List<T> all, Function<T, String> name) {
    return all.stream().filter(each -> IS_SPAN.test(name.apply(each))).toList();
  }

  @Override
  public List<SpanRollup> rollups(TimeRange range) {
    return ofSpans(store.rollups(range), SpanRollup::name);
  }

  @Override
  public Optional<List<SpanRollup>> rollups(TimeRange range, int maxSize) {
    return store.rollups(range, maxSize).map(all -> ofSpans(all, SpanRollup::name));
  }

  @Override
  public void forEachRollupByService(
      TimeRange range, Predicate<String> names, Consumer<SpanRollup> consumer) {
    store.forEachRollupByService(range, IS_SPAN.and(names), consumer);
  }

  @Override
  public void forEachRollupByName(
      TimeRange range, Predicate<String> names, Consumer<SpanRollup> consumer) {
    store.forEachRollupByName(range, IS_SPAN.and(names), consumer);
  }

  @Override
  public List<NameCount> countByName(TimeRange range) {
    return ofSpans(store.countByName(range), NameCount::name);
  }

  @Override
  public long countSpans(TimeRange range) {
    return store.countSpans(range) - countRecords(range);
  }

  /** ClickHouse and older segments count records as spans. Their traces remain counted. */
  @Override
  public StoreCounts counts() {
    long droppedBefore = store.isRemote() ? 0 : store.counts().recordsDropped();
    long records = countRecords(TimeRange.ALWAYS);
    StoreCounts all = store.counts();
    long amongSpans = Math.max(0, records - all.records() - (all.recordsDropped() - droppedBefore));
    return new StoreCounts(
        Math.max(0, all.spans() - amongSpans),
        all.traces(),
        all.spansDropped(),
        all.records() + amongSpans,
        all.recordsDropped());
  }

  private long countRecords(TimeRange range) {
    LongAdder records = new LongAdder();
    if (logs.exist()) {
      store.forEachRollupByName(range, IS_SPAN.negate(), each -> records.add(each.spans()));
    }
    return records.sum();
  }

  @Override
  public void calls(TimeRange range, ServiceCallObserver observer) {
    store.calls(range, observer);
  }

  @Override
  public List<IncomingLink> linksTo(Set<TraceId> ids) {
    return store.linksTo(ids);
  }

  @Override
  public OptionalLong earliestStart() {
    return store.earliestStart();
  }

  @Override
  public boolean isRemote() {
    return store.isRemote();
  }

  @Override
  public SpanStore withWarnings(Consumer<StoreWarning> listener) {
    return new LogMergingStore(store.withWarnings(listener), logs, permit);
  }

  @Override
  public SpanStore withPermit(Executor other) {
    return new LogMergingStore(store, logs, other);
  }

  @Override
  public void close() {
    store.close();
  }
}
