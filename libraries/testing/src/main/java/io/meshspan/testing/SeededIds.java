package io.meshspan.testing;

import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.sdk.trace.IdGenerator;
import java.util.Random;

/** Trace and span IDs that repeat with the seed of their generator. They are never 0. */
record SeededIds(Random random) implements IdGenerator {
  @Override
  public String generateSpanId() {
    return SpanId.fromLong(random.nextLong() | 1);
  }

  @Override
  public String generateTraceId() {
    return TraceId.fromLongs(random.nextLong() | 1, random.nextLong());
  }
}
