package io.meshspan.store;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The interface of all span stores: appends batches and answers queries.
 *
 * <pre>{@code
 * try (SpanStore store = new MemoryStore(StoreLimits.ofThisJvm())) {
 *   store.append(batch);
 *   Optional<Trace> trace = store.trace(id);
 * }
 * }</pre>
 *
 * <p>Thread-safe. A batch changes each trace atomically for readers. Spans with the same trace id,
 * span id, kind and service are duplicates. So a client and a server that share a span id, as in
 * Zipkin, are two spans. Spans with a {@link SpanFragment} are merged instead.
 */
public interface SpanStore extends AutoCloseable {
  /** Appends a batch; the store keeps no reference to the list. */
  AppendOutcome append(List<Span> batch);

  /** The trace with all stored spans. */
  Optional<Trace> trace(TraceId id);

  /** Passes these traces to a visitor, in the order of their ids. Skips those not stored. */
  default void traces(List<TraceId> ids, TraceVisitor visitor) {
    for (TraceId id : ids) {
      if (trace(id).map(visitor::visit).orElseGet(visitor::onIdle) == TraceVisitor.Next.STOP) {
        return;
      }
    }
  }

  /** Whether any span of this trace is stored. */
  boolean contains(TraceId id);

  /** Whether a span or log record of this trace is stored. Cheap, so false for a remote store. */
  default boolean isKnown(TraceId id) {
    return !isRemote() && contains(id);
  }

  /** The earliest start of a stored span, in nanoseconds since 1970. */
  OptionalLong earliestStart();

  /**
   * Passes matching traces to a visitor, newest first, each once. Traces that change during the
   * scan may be missing.
   */
  void scan(TraceFilter filter, TraceVisitor visitor);

  /** Passes matching spans to an observer, each once, in any order. */
  default void observe(SpanProjection projection, SpanObserver observer) {
    scan(
        new TraceFilter(projection.range(), projection.predicate()),
        TraceVisitor.asLongAs(
            () -> observer.onIdle() == TraceVisitor.Next.CONTINUE,
            trace -> {
              for (Span span : trace.spans()) {
                if (projection.matches(span)
                    && observer.accept(SpanCursor.of(span, projection.keys()))
                        == TraceVisitor.Next.STOP) {
                  return TraceVisitor.Next.STOP;
                }
              }
              return TraceVisitor.Next.CONTINUE;
            }));
  }

  /** Like {@link #observe}, but only the spans of a sample of the traces. */
  default void observeSample(
      SpanProjection projection, TraceIdSample sample, SpanObserver observer) {
    observe(
        projection,
        SpanObserver.asLongAs(
            () -> observer.onIdle() == TraceVisitor.Next.CONTINUE,
            span ->
                sample.contains(span.traceId())
                    ? observer.accept(span)
                    : TraceVisitor.Next.CONTINUE));
  }

  /**
   * Like {@link #observe}, for a caller that ranks traces by their slowest matching span and needs
   * only the first {@code traces}. The store may omit other spans. It never samples.
   */
  default void observeSlowest(SpanProjection projection, int traces, SpanObserver observer) {
    observe(projection, observer);
  }

  /**
   * Like {@link #observe}, but the store may aggregate a group of spans into one cursor; see {@link
   * SpanCursor#count}. A group may be reported in several parts. A remote store may estimate from a
   * sample, and then emits a warning. The predicate may run on other threads, but never
   * concurrently.
   */
  default void sum(SpanProjection projection, SpanGrouping grouping, SpanObserver observer) {
    observe(projection, observer);
  }

  /**
   * Counts the matching spans in each step of a range, in any order. Counts by resource, scope,
   * name, kind and status are exact. With other conditions, a store may estimate frequent matches.
   *
   * @param stepNanos positive; the first step begins with the range
   */
  default void count(
      TimeRange range, SpanPredicate predicate, long stepNanos, SpanCountObserver observer) {
    observe(SpanProjection.of(range, predicate), observer.ofSingleSpans());
  }

  /**
   * The first and last start of each series in a range, if the store knows them without reading
   * most spans. A series may occur several times.
   *
   * @param keys the span attributes for {@link SeriesExtent#hasKey}
   */
  default Optional<List<SeriesExtent>> extents(TimeRange range, List<String> keys) {
    return Optional.empty();
  }

  /**
   * Passes the matching traces of a sample to a visitor, each once, in any order. Unless the sample
   * is {@link TraceIdSample#ALL}, a trace may lack spans that start far from the range.
   */
  default void sample(TraceFilter filter, TraceIdSample sample, TraceVisitor visitor) {
    scan(
        filter,
        TraceVisitor.asLongAs(
            () -> visitor.onIdle() == TraceVisitor.Next.CONTINUE,
            trace ->
                sample.contains(trace.id()) ? visitor.visit(trace) : TraceVisitor.Next.CONTINUE));
  }

  /**
   * Passes the calls between services whose callee started in the range to an observer. If several
   * spans have the parent's id, as in Zipkin, each of their services is a caller, unless they are
   * in different segments.
   */
  default void calls(TimeRange range, ServiceCallObserver observer) {
    scan(TraceFilter.of(range), trace -> new TraceCalls(trace).report(range, observer));
  }

  /**
   * The attribute keys of spans that started in the range, and possibly of some shortly before or
   * after it.
   */
  default Set<AttributeKey> keys(TimeRange range) {
    Set<AttributeKey> keys = new HashSet<>();
    scan(
        TraceFilter.of(range),
        trace -> {
          for (Span span : trace.spans()) {
            if (range.contains(span.startEpochNanos())) {
              AttributeKey.addAllOf(span, keys);
            }
          }
          return TraceVisitor.Next.CONTINUE;
        });
    return keys;
  }

  /** All services, sorted. */
  List<String> services();

  /** The operations of a service, sorted by name and kind. */
  List<Operation> operations(String service);

  /** The {@link #operations} of all services. */
  default SortedMap<String, List<Operation>> operationsByService() {
    SortedMap<String, List<Operation>> all = new TreeMap<>();
    services().forEach(service -> all.put(service, operations(service)));
    return all;
  }

  /** The links from stored spans to these traces. The traces themselves need not be stored. */
  List<IncomingLink> linksTo(Set<TraceId> ids);

  /**
   * The rollups of the spans that started in the range. A minute and series may occur several
   * times.
   */
  List<SpanRollup> rollups(TimeRange range);

  /** Like {@link #rollups(TimeRange)}, but empty if there are more than {@code maxSize} rollups. */
  default Optional<List<SpanRollup>> rollups(TimeRange range, int maxSize) {
    return Optional.of(rollups(range)).filter(all -> all.size() <= maxSize);
  }

  /**
   * The rollups by service of the spans whose name is accepted. The name and kind of the results
   * are unspecified.
   */
  default List<SpanRollup> rollupsByService(TimeRange range, Predicate<String> names) {
    return rollups(range).stream().filter(each -> names.test(each.name())).toList();
  }

  /**
   * The rollups by name of the spans whose name is accepted; much faster than {@link #rollups} for
   * long ranges. The service and kind of the results are unspecified.
   */
  default List<SpanRollup> rollupsByName(TimeRange range, Predicate<String> names) {
    return rollups(range).stream().filter(each -> names.test(each.name())).toList();
  }

  /**
   * Passes {@link #rollupsByService} to a consumer on this thread, in any order. A store need not
   * hold them all at once.
   */
  default void forEachRollupByService(
      TimeRange range, Predicate<String> names, Consumer<SpanRollup> consumer) {
    rollupsByService(range, names).forEach(consumer);
  }

  /** Like {@link #forEachRollupByService}, for {@link #rollupsByName}. */
  default void forEachRollupByName(
      TimeRange range, Predicate<String> names, Consumer<SpanRollup> consumer) {
    rollupsByName(range, names).forEach(consumer);
  }

  /** The number of spans in the {@link #rollups} of the range. */
  default long countSpans(TimeRange range) {
    return countByName(range).stream().mapToLong(NameCount::spans).sum();
  }

  /** The span counts of each name in the range, sorted by name. */
  default List<NameCount> countByName(TimeRange range) {
    return NameCount.of(rollupsByName(range, name -> true));
  }

  StoreCounts counts();

  /** Whether each call is a network round trip. Callers should then prefer few large queries. */
  default boolean isRemote() {
    return false;
  }

  /**
   * Returns a view of this store that reports partial or sampled results to a listener. Local
   * stores never report any.
   *
   * @param listener called on the thread that queries the store, possibly with the same warning
   *     several times
   */
  default SpanStore withWarnings(Consumer<StoreWarning> listener) {
    return this;
  }

  /**
   * Returns a view of this store for a caller that limits the memory of queries.
   *
   * @param permit runs, on the calling thread, each step of a scan of spans that reads whole traces
   */
  default SpanStore withPermit(Executor permit) {
    return this;
  }

  /** Rejects further batches. Idempotent. */
  @Override
  void close();
}
