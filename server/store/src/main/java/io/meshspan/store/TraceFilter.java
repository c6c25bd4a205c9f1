package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;

/**
 * Selects traces with a span that started in the range and matches the predicate. A store may
 * return additional traces if that is cheaper than checking them.
 */
public record TraceFilter(TimeRange range, SpanPredicate predicate) {
  public TraceFilter {
    requireNonNull(range, "range");
    requireNonNull(predicate, "test");
  }

  public static TraceFilter of(TimeRange range) {
    return new TraceFilter(range, SpanPredicate.anything());
  }

  public TraceFilter having(SpanPredicate more) {
    return new TraceFilter(range, predicate.and(more));
  }

  public boolean matches(Trace trace) {
    for (Span span : trace.spans()) {
      if (range.contains(span.startEpochNanos()) && predicate.test(span)) {
        return true;
      }
    }
    return false;
  }
}
