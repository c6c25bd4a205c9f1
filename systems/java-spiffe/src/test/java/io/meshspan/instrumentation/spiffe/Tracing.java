package io.meshspan.instrumentation.spiffe;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerBuilder;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.lang.reflect.Proxy;
import java.util.Set;

/** The states of tracing in which java-spiffe must behave as it does on its own. */
enum Tracing {
  OFF,
  RECORDING,
  /** Starting a span throws. */
  BROKEN_TRACER,
  /** Spans start, but recording and ending them throws. */
  BROKEN_SPANS;

  SpiffeTracing start() {
    OpenTelemetry openTelemetry =
        switch (this) {
          case OFF -> OpenTelemetry.noop();
          case RECORDING ->
              OpenTelemetrySdk.builder()
                  .setTracerProvider(
                      SdkTracerProvider.builder()
                          .addSpanProcessor(
                              SimpleSpanProcessor.create(InMemorySpanExporter.create()))
                          .build())
                  .build();
          case BROKEN_TRACER -> new Broken(Set.of(TracerBuilder.class, Tracer.class));
          case BROKEN_SPANS ->
              new Broken(Set.of(TracerBuilder.class, Tracer.class, SpanBuilder.class, Span.class));
        };
    return SpiffeTracing.of(Meshspan.of(openTelemetry), "node-1");
  }

  /** Creates objects of these types; every other call throws. */
  private record Broken(Set<Class<?>> created) implements OpenTelemetry {
    @Override
    public TracerProvider getTracerProvider() {
      return broken(TracerProvider.class);
    }

    @Override
    public ContextPropagators getPropagators() {
      return ContextPropagators.noop();
    }

    private <T> T broken(Class<T> type) {
      return type.cast(
          Proxy.newProxyInstance(
              type.getClassLoader(),
              new Class<?>[] {type},
              (proxy, method, arguments) -> {
                if (type != Span.class && created.contains(method.getReturnType())) {
                  return broken(method.getReturnType());
                }
                return switch (method.getName()) {
                  case "isEnabled" -> true;
                  case "getSpanContext" ->
                      SpanContext.create(
                          "1".repeat(32),
                          "1".repeat(16),
                          TraceFlags.getSampled(),
                          TraceState.getDefault());
                  default -> throw new NoClassDefFoundError("of the tracer");
                };
              }));
    }
  }
}
