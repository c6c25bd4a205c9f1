package io.meshspan.query.search;

import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.util.function.Predicate;

/**
 * A condition on a span that the store cannot evaluate by itself.
 *
 * @param required a necessary condition, with which the store skips traces
 */
public record SpanFilter(
    SpanPredicate required, Predicate<Span> matches, Predicate<Trace> matchesTrace) {
  public static final SpanFilter NONE = new SpanFilter(SpanPredicate.anything(), span -> true);

  public SpanFilter(SpanPredicate required, Predicate<Span> matches) {
    this(required, matches, trace -> true);
  }

  /** The traces that match a query. */
  public static SpanFilter of(TraceQl query) {
    return new SpanFilter(
        query.requiredPredicate(), span -> true, trace -> query.match(trace).isPresent());
  }

  public boolean matchesSpanOf(Trace trace, TimeRange range) {
    return matchesTrace.test(trace)
        && trace.spans().stream()
            .anyMatch(span -> range.contains(span.startEpochNanos()) && matches.test(span));
  }
}
