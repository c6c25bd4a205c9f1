package io.meshspan.query.heatmap;

import io.meshspan.model.requests.StatusCodes;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.names.RenamedAttributes;
import io.meshspan.query.search.SpanFilter;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.AttributeKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The spans that start in a range and meet all filters of a search. Immutable. Methods that read
 * them return false if they ran out of time.
 */
public final class MatchingSpans {
  /**
   * A request is a root span, or a server span, whose caller need not send spans. Spans of protocol
   * families are a server's own work and reports, which outnumber its requests.
   */
  private static final SpanPredicate REQUEST =
      new SpanPredicate.Any(
          List.of(
              new SpanPredicate.WithoutParent(),
              new SpanPredicate.OnKind(Set.of(SpanKind.SERVER))));

  /** A stray request, such as a test span, must not hide all traces of a protocol. */
  private static final int MIN_REQUESTS = 10;

  /** Reading the clock costs more than counting a span. */
  private static final int SPANS_PER_CHECK = 1_024;

  /** Which of the matching spans count. */
  public enum Subset {
    ALL,
    REQUESTS,
    /** The requests, or all spans if hardly any request matches. */
    AUTO
  }

  private final QueryService queries;
  private final TimeRange range;
  private final SpanPredicate predicate;
  private final Subset subset;

  /** TraceQL that only whole traces can answer. */
  private final List<TraceQl> onTraces;

  private MatchingSpans(
      QueryService queries,
      TimeRange range,
      SpanPredicate predicate,
      Subset subset,
      List<TraceQl> onTraces) {
    this.queries = queries;
    this.range = range;
    this.predicate = predicate;
    this.subset = subset;
    this.onTraces = onTraces;
  }

  /** The spans that match the predicate, and that each TraceQL query selects. */
  public static MatchingSpans of(
      QueryService queries,
      TimeRange range,
      SpanPredicate predicate,
      List<TraceQl> traceQl,
      Subset subset) {
    SpanPredicate all = RenamedAttributes.byEveryName(predicate);
    List<TraceQl> onTraces = new ArrayList<>();
    for (TraceQl query : traceQl) {
      Optional<SpanPredicate> exact = onColumns(query, queries, range);
      all = exact.map(all::and).orElse(all);
      if (exact.isEmpty()) {
        onTraces.add(query);
      }
    }
    MatchingSpans requests =
        new MatchingSpans(
            queries,
            range,
            REQUEST.and(new SpanPredicate.OnName(queries.classifier()::isUntyped)).and(all),
            Subset.REQUESTS,
            onTraces);
    return subset == Subset.REQUESTS || (subset == Subset.AUTO && requests.areMany())
        ? requests
        : new MatchingSpans(queries, range, all, Subset.ALL, onTraces);
  }

  private static Optional<SpanPredicate> onColumns(
      TraceQl query, QueryService queries, TimeRange range) {
    if (query.exactPredicate().isPresent() || query.exactPredicate(key -> false).isEmpty()) {
      return query.exactPredicate();
    }
    Set<AttributeKey> keys = queries.keys(range);
    return query.exactPredicate(
        key ->
            keys.contains(new AttributeKey(SpanPredicate.Place.SPAN, key))
                && keys.contains(new AttributeKey(SpanPredicate.Place.RESOURCE, key)));
  }

  private boolean areMany() {
    AtomicInteger found = new AtomicInteger();
    read(
        observer -> queries.observe(projection(), observer),
        span -> found.incrementAndGet(),
        () -> found.get() < MIN_REQUESTS);
    return found.get() >= MIN_REQUESTS;
  }

  /** Never {@link Subset#AUTO}. */
  public Subset subset() {
    return subset;
  }

  public TimeRange range() {
    return range;
  }

  QueryService queries() {
    return queries;
  }

  /** Those in an area, which may reach beyond the range. */
  public MatchingSpans in(Area area) {
    return within(area.starts()).having(area.inside());
  }

  MatchingSpans within(TimeRange starts) {
    return starts.overlaps(range)
        ? new MatchingSpans(
            queries,
            new TimeRange(
                Math.max(starts.startEpochNanos(), range.startEpochNanos()),
                Math.min(starts.endEpochNanos(), range.endEpochNanos())),
            predicate,
            subset,
            onTraces)
        : having(new SpanPredicate.Any(List.of()));
  }

  MatchingSpans having(SpanPredicate more) {
    return new MatchingSpans(queries, range, predicate.and(more), subset, onTraces);
  }

  /** Selects the traces that have one of these spans. */
  public SpanFilter traceFilter() {
    return new SpanFilter(required(), span -> true, trace -> !spansOf(trace).isEmpty());
  }

  /** The slowest of these spans in a trace. */
  public Optional<Span> slowestOf(Trace trace) {
    return spansOf(trace).stream().max(Comparator.comparingLong(Span::durationNanos));
  }

  List<Span> spansOf(Trace trace) {
    Predicate<Span> matches = SpanProjection.of(range, queries.withinMesh(predicate))::matches;
    for (TraceQl query : onTraces) {
      matches = matches.and(new HashSet<>(query.spans(trace))::contains);
    }
    return trace.spans().stream().filter(matches).toList();
  }

  /** What some span of each matching trace satisfies. */
  private SpanPredicate required() {
    // The query's own condition can be on another span than those that it selects.
    return onTraces.stream()
        .map(TraceQl::requiredPredicate)
        .filter(required -> !required.equals(SpanPredicate.anything()))
        .findFirst()
        .orElse(predicate);
  }

  /** Whether a remote store aggregates and samples these spans before it sends them. */
  boolean isReadRemotely() {
    return queries.isStoreRemote() && onTraces.isEmpty();
  }

  boolean observe(Consumer<SpanCursor> consumer) {
    return read(observer -> queries.observe(projection(), observer), consumer, () -> true);
  }

  /** The sample must be {@link TraceIdSample#ALL} unless {@link #isReadRemotely}. */
  boolean observeSample(TraceIdSample sample, Consumer<SpanCursor> consumer) {
    return read(
        observer -> queries.observeSample(projection(), sample, observer), consumer, () -> true);
  }

  boolean observeSlowest(int traces, Consumer<SpanCursor> consumer) {
    return read(
        observer -> queries.observeSlowest(projection(), traces, observer), consumer, () -> true);
  }

  boolean sum(SpanGrouping grouping, Consumer<SpanCursor> consumer) {
    return read(observer -> queries.sum(projection(), grouping, observer), consumer, () -> true);
  }

  /** Sums by the grouping and by {@link StatusCodes#KEYS}; without one, reads single spans. */
  boolean readWithCodes(Optional<SpanGrouping> grouping, Consumer<SpanCursor> consumer) {
    SpanProjection codes = new SpanProjection(range, predicate, StatusCodes.KEYS);
    return read(
        observer ->
            grouping.ifPresentOrElse(
                it -> queries.sum(codes, it, observer), () -> queries.observe(codes, observer)),
        consumer,
        () -> true);
  }

  private SpanProjection projection() {
    return SpanProjection.of(range, predicate);
  }

  /** A response takes several passes, so each gets a part of the time. */
  Deadline deadlineOfPass() {
    return queries.deadline(2);
  }

  private boolean read(
      Consumer<SpanObserver> columns, Consumer<SpanCursor> consumer, BooleanSupplier wantsMore) {
    Deadline deadline = deadlineOfPass();
    AtomicBoolean isLate = new AtomicBoolean();
    BooleanSupplier shouldContinue =
        () -> {
          isLate.set(deadline.isExpired());
          return !isLate.get() && wantsMore.getAsBoolean();
        };
    if (onTraces.isEmpty()) {
      int[] seen = new int[1];
      columns.accept(
          SpanObserver.asLongAs(
              shouldContinue,
              span -> {
                consumer.accept(span);
                BooleanSupplier test =
                    seen[0]++ % SPANS_PER_CHECK == 0 ? shouldContinue : wantsMore;
                return test.getAsBoolean() ? Next.CONTINUE : Next.STOP;
              }));
    } else {
      queries.scan(
          range,
          required(),
          TraceVisitor.asLongAs(
              shouldContinue,
              trace -> {
                spansOf(trace)
                    .forEach(span -> consumer.accept(SpanCursor.of(span, StatusCodes.KEYS)));
                return shouldContinue.getAsBoolean() ? Next.CONTINUE : Next.STOP;
              }));
    }
    return !isLate.get();
  }
}
