package io.meshspan.api.core;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;

/**
 * Optional interface of tracers that start a span without a builder, which most typed spans do not
 * need. For SDK implementations only. Thread-safe.
 */
public interface DirectTracer {
  /** Equivalent to {@code spanBuilder(name).setSpanKind(kind).setParent(parent).startSpan()}. */
  Span startSpan(String name, SpanKind kind, Context parent);
}
