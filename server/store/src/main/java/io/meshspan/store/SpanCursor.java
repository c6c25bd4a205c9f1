package io.meshspan.store;

import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;

/**
 * The current span of a scan; valid only until the observer returns. Fields are decoded on demand.
 * In {@link SpanStore#sum} it represents a group of spans and has the fields of the slowest.
 */
public interface SpanCursor {
  SeriesKey series();

  long startEpochNanos();

  /** Never negative. */
  long durationNanos();

  TraceId traceId();

  /**
   * The value of the first span attribute with a key.
   *
   * @param key its index in {@link SpanProjection#keys}
   */
  Optional<AttributeValue> attribute(int key);

  /** The number of spans in the group. */
  default long count() {
    return 1;
  }

  /** The total duration of the group. */
  default double totalNanos() {
    return (double) durationNanos();
  }

  /** The shortest duration in the group. */
  default long minNanos() {
    return durationNanos();
  }

  /** Returns a cursor over a decoded span. */
  static SpanCursor of(Span span, List<String> keys) {
    return new InMemorySpanCursor(span, keys);
  }
}
