package io.meshspan.sdk.tail;

import io.meshspan.sdk.otlp.DelegatingSpan;
import io.meshspan.sdk.sampling.RejectionThreshold;
import io.meshspan.sdk.sampling.SamplingState;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.data.DelegatingSpanData;
import io.opentelemetry.sdk.trace.data.SpanData;

/**
 * A span whose trace state has the threshold of the tail decision instead of the head sampler's, so
 * that counts can be extrapolated. Thread-safe.
 */
final class TailSampledSpan extends DelegatingSpan {
  private final SpanContext context;

  private TailSampledSpan(ReadableSpan span, SpanContext context) {
    super(span);
    this.context = context;
  }

  /** Returns the span itself if its threshold is unknown or already higher. */
  static ReadableSpan of(ReadableSpan span, RejectionThreshold threshold) {
    SpanContext context = span.getSpanContext();
    if (!SamplingState.isBelow(threshold, context.getTraceState())) {
      return span;
    }
    return new TailSampledSpan(
        span,
        SpanContext.create(
            context.getTraceId(),
            context.getSpanId(),
            context.getTraceFlags(),
            SamplingState.with(threshold, context.getTraceState())));
  }

  @Override
  public SpanContext getSpanContext() {
    return context;
  }

  @Override
  public SpanData toSpanData() {
    return new DelegatingSpanData(super.toSpanData()) {
      @Override
      public SpanContext getSpanContext() {
        return context;
      }
    };
  }
}
