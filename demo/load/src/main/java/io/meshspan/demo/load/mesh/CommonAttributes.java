package io.meshspan.demo.load.mesh;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.concurrent.atomic.AtomicLong;

/** Adds thread attributes to every span, as OpenTelemetry's Java agent does, and counts spans. */
final class CommonAttributes implements SpanProcessor {
  private static final AttributeKey<String> THREAD_NAME = AttributeKey.stringKey("thread.name");
  private static final AttributeKey<Long> THREAD_ID = AttributeKey.longKey("thread.id");

  private final RandomSource random;
  private final AtomicLong endedSpans;

  CommonAttributes(RandomSource random, AtomicLong endedSpans) {
    this.random = random;
    this.endedSpans = endedSpans;
  }

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {
    int thread = random.between(1, 16);
    span.setAttribute(THREAD_NAME, "mesh-worker-" + thread);
    if (span.getAttribute(THREAD_ID) == null) {
      span.setAttribute(THREAD_ID, 30L + thread);
    }
  }

  @Override
  public boolean isStartRequired() {
    return true;
  }

  @Override
  public void onEnd(ReadableSpan span) {
    endedSpans.incrementAndGet();
  }

  @Override
  public boolean isEndRequired() {
    return true;
  }
}
