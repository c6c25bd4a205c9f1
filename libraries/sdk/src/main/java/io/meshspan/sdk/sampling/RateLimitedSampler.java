package io.meshspan.sdk.sampling;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.opentelemetry.sdk.trace.samplers.SamplingResult;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Keeps the first traces of each second up to a limit, which may arrive at once (generic cell rate
 * algorithm, ITU-T I.371). Child spans follow their parent. The probability of each decision is
 * unknown, so the trace state has no threshold, and counts cannot be extrapolated. Thread-safe and
 * lock-free.
 */
final class RateLimitedSampler implements Sampler {
  private static final double NANOS_PER_SECOND = 1e9;

  private final double tracesPerSecond;
  private final long intervalNanos;
  private final long burstNanos;
  private final LongSupplier nanoTime;
  // The time of the next trace if they arrived at even intervals.
  private final AtomicLong next;

  /** The rate must be above 0. */
  RateLimitedSampler(double tracesPerSecond, LongSupplier nanoTime) {
    if (!(tracesPerSecond > 0 && tracesPerSecond <= Integer.MAX_VALUE)) {
      throw new IllegalArgumentException(
          "the limit must be more than 0 traces per second, got " + tracesPerSecond);
    }
    this.tracesPerSecond = tracesPerSecond;
    this.intervalNanos = Math.max(1, Math.round(NANOS_PER_SECOND / tracesPerSecond));
    this.burstNanos = Math.max(0, Math.round(NANOS_PER_SECOND) - intervalNanos);
    this.nanoTime = nanoTime;
    this.next = new AtomicLong(nanoTime.getAsLong());
  }

  @Override
  public SamplingResult shouldSample(
      Context parent,
      String traceId,
      String name,
      SpanKind kind,
      Attributes attributes,
      List<LinkData> links) {
    SpanContext parentContext = Span.fromContext(parent).getSpanContext();
    boolean isSampled =
        parentContext.isValid() ? parentContext.isSampled() : acquire(nanoTime.getAsLong());
    return isSampled ? SamplingResult.recordAndSample() : SamplingResult.drop();
  }

  private boolean acquire(long now) {
    while (true) {
      long expected = next.get();
      if (expected - now > burstNanos) {
        return false;
      }
      long after = (expected - now > 0 ? expected : now) + intervalNanos;
      if (next.compareAndSet(expected, after)) {
        return true;
      }
    }
  }

  @Override
  public String getDescription() {
    return "meshspan{at most " + tracesPerSecond + " traces/s}";
  }

  @Override
  public String toString() {
    return getDescription();
  }
}
