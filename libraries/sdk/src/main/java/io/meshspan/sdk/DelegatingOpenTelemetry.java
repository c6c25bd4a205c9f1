package io.meshspan.sdk;

import io.meshspan.api.core.DirectTracer;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.logs.LoggerProvider;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerBuilder;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.common.InstrumentationScopeInfoBuilder;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Delegates to the SDK that was started last. Tracers that libraries keep in static fields follow
 * to the next one; meters and loggers do not. Thread-safe.
 */
final class DelegatingOpenTelemetry implements OpenTelemetry, TracerProvider {
  private final AtomicReference<OpenTelemetry> current =
      new AtomicReference<>(OpenTelemetry.noop());

  void delegateTo(OpenTelemetry started) {
    current.set(started);
  }

  @Override
  public TracerProvider getTracerProvider() {
    return this;
  }

  @Override
  public MeterProvider getMeterProvider() {
    return current.get().getMeterProvider();
  }

  @Override
  public LoggerProvider getLogsBridge() {
    return current.get().getLogsBridge();
  }

  @Override
  public ContextPropagators getPropagators() {
    return current.get().getPropagators();
  }

  @Override
  public Tracer get(String scopeName) {
    return tracerBuilder(scopeName).build();
  }

  @Override
  public Tracer get(String scopeName, String scopeVersion) {
    return tracerBuilder(scopeName).setInstrumentationVersion(scopeVersion).build();
  }

  @Override
  public TracerBuilder tracerBuilder(String scopeName) {
    return new ScopedTracerBuilder(scopeName == null ? "" : scopeName);
  }

  private Tracer tracerOf(OpenTelemetry openTelemetry, InstrumentationScopeInfo scope) {
    TracerBuilder builder = openTelemetry.getTracerProvider().tracerBuilder(scope.getName());
    if (scope.getVersion() != null) {
      builder.setInstrumentationVersion(scope.getVersion());
    }
    if (scope.getSchemaUrl() != null) {
      builder.setSchemaUrl(scope.getSchemaUrl());
    }
    return builder.build();
  }

  private final class ScopedTracerBuilder implements TracerBuilder {
    private final InstrumentationScopeInfoBuilder scope;

    ScopedTracerBuilder(String name) {
      scope = InstrumentationScopeInfo.builder(name);
    }

    @Override
    public TracerBuilder setSchemaUrl(String schemaUrl) {
      scope.setSchemaUrl(schemaUrl);
      return this;
    }

    @Override
    public TracerBuilder setInstrumentationVersion(String version) {
      scope.setVersion(version);
      return this;
    }

    @Override
    public Tracer build() {
      return new DelegatingTracer(scope.build());
    }
  }

  private final class DelegatingTracer implements Tracer, DirectTracer {
    private final InstrumentationScopeInfo scope;
    private volatile CachedTracer cached;

    DelegatingTracer(InstrumentationScopeInfo scope) {
      this.scope = scope;
      cached = new CachedTracer(OpenTelemetry.noop(), TracerProvider.noop().get(scope.getName()));
    }

    @Override
    public SpanBuilder spanBuilder(String name) {
      return tracer().spanBuilder(name);
    }

    @Override
    public Span startSpan(String name, SpanKind kind, Context parent) {
      Tracer tracer = tracer();
      return tracer instanceof DirectTracer direct
          ? direct.startSpan(name, kind, parent)
          : tracer.spanBuilder(name).setSpanKind(kind).setParent(parent).startSpan();
    }

    @Override
    public boolean isEnabled() {
      return tracer().isEnabled();
    }

    @SuppressWarnings("ReferenceEquality") // identity, since each start creates a new one
    private Tracer tracer() {
      OpenTelemetry delegate = current.get();
      CachedTracer last = cached;
      if (last.openTelemetry() != delegate) {
        last = new CachedTracer(delegate, tracerOf(delegate, scope));
        cached = last;
      }
      return last.tracer();
    }
  }

  private record CachedTracer(OpenTelemetry openTelemetry, Tracer tracer) {}
}
