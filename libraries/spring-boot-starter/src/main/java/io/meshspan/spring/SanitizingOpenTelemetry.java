package io.meshspan.spring;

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

/**
 * The {@code OpenTelemetry} bean, whose spans are {@link SanitizingSpan}s. Every observation of
 * Spring's passes through it, also with the application's own tracer, handlers or conventions.
 * Thread-safe.
 */
final class SanitizingOpenTelemetry implements OpenTelemetry, TracerProvider {
  private final OpenTelemetry delegate;

  SanitizingOpenTelemetry(OpenTelemetry delegate) {
    this.delegate = delegate;
  }

  @Override
  public TracerProvider getTracerProvider() {
    return this;
  }

  @Override
  public MeterProvider getMeterProvider() {
    return delegate.getMeterProvider();
  }

  @Override
  public LoggerProvider getLogsBridge() {
    return delegate.getLogsBridge();
  }

  @Override
  public ContextPropagators getPropagators() {
    return delegate.getPropagators();
  }

  @Override
  public Tracer get(String scope) {
    return new SanitizingTracer(delegate.getTracer(scope));
  }

  @Override
  public Tracer get(String scope, String version) {
    return new SanitizingTracer(delegate.getTracer(scope, version));
  }

  @Override
  public TracerBuilder tracerBuilder(String scope) {
    return new SanitizingTracerBuilder(delegate.tracerBuilder(scope));
  }

  private record SanitizingTracerBuilder(TracerBuilder delegate) implements TracerBuilder {
    @Override
    public TracerBuilder setSchemaUrl(String schemaUrl) {
      return new SanitizingTracerBuilder(delegate.setSchemaUrl(schemaUrl));
    }

    @Override
    public TracerBuilder setInstrumentationVersion(String version) {
      return new SanitizingTracerBuilder(delegate.setInstrumentationVersion(version));
    }

    @Override
    public Tracer build() {
      return new SanitizingTracer(delegate.build());
    }
  }

  private record SanitizingTracer(Tracer delegate) implements Tracer, DirectTracer {
    @Override
    public boolean isEnabled() {
      return delegate.isEnabled();
    }

    @Override
    public SpanBuilder spanBuilder(String name) {
      return new SanitizingSpanBuilder(delegate.spanBuilder(UrlRedactor.redact(name)));
    }

    @Override
    public Span startSpan(String name, SpanKind kind, Context parent) {
      return delegate instanceof DirectTracer direct && !UntracedContext.isUntraced(parent)
          ? SanitizingSpan.of(direct.startSpan(name, kind, parent), kind)
          : spanBuilder(name).setSpanKind(kind).setParent(parent).startSpan();
    }
  }
}
