package io.meshspan.sdk.engine;

import io.opentelemetry.sdk.trace.SpanLimits;

/**
 * What a span takes from its tracer, with the limits at its start. Frequently used limits are
 * stored as numbers.
 */
record SpanOrigin(
    EngineTracer tracer,
    Processors processors,
    SpanLimits limits,
    int maxAttributes,
    int maxValueLength) {
  static SpanOrigin of(EngineTracer tracer, SpanLimits limits) {
    return new SpanOrigin(
        tracer,
        tracer.engine().processors(),
        limits,
        limits.getMaxNumberOfAttributes(),
        limits.getMaxAttributeValueLength());
  }

  SpanEngine engine() {
    return tracer.engine();
  }
}
