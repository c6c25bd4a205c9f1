package io.meshspan.sdk.engine;

import io.meshspan.api.core.DirectTracer;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.trace.SpanLimits;

/** The tracer of one instrumentation scope. */
final class EngineTracer implements Tracer, DirectTracer {
  private static final String NO_NAME = "<unspecified span name>"; // as in OpenTelemetry's SDK

  private final SpanEngine engine;
  private final InstrumentationScopeInfo scope;
  // OpenTelemetry's tracer for the same scope, which knows whether the scope is disabled.
  private final Tracer configured;
  private SpanOrigin origin; // benign race: equal values

  EngineTracer(SpanEngine engine, InstrumentationScopeInfo scope, Tracer configured) {
    this.engine = engine;
    this.scope = scope;
    this.configured = configured;
    origin = SpanOrigin.of(this, engine.limits());
  }

  @Override
  public boolean isEnabled() {
    return configured.isEnabled();
  }

  @Override
  public SpanBuilder spanBuilder(String name) {
    if (!configured.isEnabled()) {
      return configured.spanBuilder(name); // a no-op
    }
    if (engine.isClosed()) {
      engine.logLateSpan(name);
      return configured.spanBuilder(name); // a no-op, too
    }
    return new StartingSpan(this, name == null || name.isBlank() ? NO_NAME : name);
  }

  @Override
  public Span startSpan(String name, SpanKind kind, Context within) {
    HeadSampling sampling = engine.sampling();
    if (!sampling.isParentOnly() || engine.isClosed() || !configured.isEnabled()) {
      return spanBuilder(name).setSpanKind(kind).setParent(within).startSpan();
    }
    Span parent = Span.fromContext(within);
    SpanContext ids = parent.getSpanContext();
    if (!sampling.isSampled(ids)) {
      return new NonRecordingSpan(ids, null, ids.getTraceState());
    }
    RecordedSpan span =
        new RecordedSpan(origin(), name, kind, parent, LocalSpanContext.unlessPlain(ids), 0);
    engine.processors().started(within, span);
    return span;
  }

  /** The origin for a new span. OpenTelemetry allows limits to change at run time. */
  @SuppressWarnings("ReferenceEquality") // an optimization: equal limits are valid, too
  SpanOrigin origin() {
    SpanOrigin current = origin;
    SpanLimits limits = engine.limits();
    if (current.limits() != limits) {
      current = SpanOrigin.of(this, limits);
      origin = current;
    }
    return current;
  }

  SpanEngine engine() {
    return engine;
  }

  InstrumentationScopeInfo scope() {
    return scope;
  }

  @Deprecated // required by OpenTelemetry's interfaces
  io.opentelemetry.sdk.common.InstrumentationLibraryInfo library() {
    return io.opentelemetry.sdk.common.InstrumentationLibraryInfo.create(
        scope.getName(), scope.getVersion(), scope.getSchemaUrl());
  }
}
