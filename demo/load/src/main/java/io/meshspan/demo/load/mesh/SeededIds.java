package io.meshspan.demo.load.mesh;

import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.sdk.trace.IdGenerator;
import java.util.SplittableRandom;

/** Reproducible trace and span ids. Not thread-safe. */
final class SeededIds implements IdGenerator {
  private final SplittableRandom random;

  SeededIds(long seed) {
    random = new SplittableRandom(seed);
  }

  @Override
  public String generateSpanId() {
    return SpanId.fromLong(notZero());
  }

  @Override
  public String generateTraceId() {
    return TraceId.fromLongs(notZero(), notZero());
  }

  private long notZero() {
    long next = random.nextLong();
    return next == 0 ? 1 : next;
  }
}
