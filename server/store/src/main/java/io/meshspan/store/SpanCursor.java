package io.meshspan.store;

import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;

/**
 * The current span of a scan. It reads only the requested parts, and moves on when the observer
 * returns. In {@link SpanStore#sum} it is the slowest of the spans that it stands for.
 */
public interface SpanCursor {
  SeriesKey series();

  long startEpochNanos();

  /** Never below zero. */
  long durationNanos();

  TraceId traceId();

  /**
   * The value of the first span attribute with a key.
   *
   * @param key its index in {@link SpanProjection#keys}
   */
  Optional<AttributeValue> attribute(int key);

  /** How many spans this one stands for. */
  default long count() {
    return 1;
  }

  /** The sum of their durations. */
  default double totalNanos() {
    return (double) durationNanos();
  }

  /** The shortest of their durations. */
  default long minNanos() {
    return durationNanos();
  }

  /** A cursor at a span in memory. */
  static SpanCursor of(Span span, List<String> keys) {
    return new InMemorySpanCursor(span, keys);
  }
}
