package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.Span;
import java.util.List;

/**
 * Which spans a scan visits, and which of their attributes it reads.
 *
 * @param range the range in which the spans start
 * @param keys the span attributes to read; see {@link SpanCursor#attribute}
 */
public record SpanProjection(TimeRange range, SpanPredicate predicate, List<String> keys) {
  public SpanProjection {
    requireNonNull(range, "range");
    requireNonNull(predicate, "test");
    keys = List.copyOf(keys);
  }

  /** Returns a projection that reads no attributes. */
  public static SpanProjection of(TimeRange range, SpanPredicate test) {
    return new SpanProjection(range, test, List.of());
  }

  public boolean matches(Span span) {
    return range.contains(span.startEpochNanos()) && predicate.test(span);
  }
}
