package io.meshspan.store;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;

record InMemorySpanCursor(Span span, List<String> keys) implements SpanCursor {
  @Override
  public SeriesKey series() {
    return SeriesKey.of(span);
  }

  @Override
  public long startEpochNanos() {
    return span.startEpochNanos();
  }

  @Override
  public long durationNanos() {
    return span.durationNanos();
  }

  @Override
  public TraceId traceId() {
    return span.traceId();
  }

  @Override
  public Optional<AttributeValue> attribute(int key) {
    return Optional.ofNullable(Attribute.find(span.attributes(), keys.get(key)));
  }
}
