package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.util.function.Predicate;

/**
 * Selects traces with a span that started in the range and matches the predicate. A store may
 * return additional traces if that is cheaper than checking them.
 *
 * @param keys accepts the span attributes that the caller and the predicate read; a store may omit
 *     the others
 */
public record TraceFilter(TimeRange range, SpanPredicate predicate, Predicate<String> keys) {
  public static final Predicate<String> ALL_KEYS = key -> true;

  public TraceFilter {
    requireNonNull(range, "range");
    requireNonNull(predicate, "test");
    requireNonNull(keys, "keys");
  }

  /** Selects traces with all their attributes. */
  public TraceFilter(TimeRange range, SpanPredicate predicate) {
    this(range, predicate, ALL_KEYS);
  }

  public static TraceFilter of(TimeRange range) {
    return new TraceFilter(range, SpanPredicate.anything());
  }

  public TraceFilter having(SpanPredicate more) {
    return new TraceFilter(range, predicate.and(more), keys);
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
