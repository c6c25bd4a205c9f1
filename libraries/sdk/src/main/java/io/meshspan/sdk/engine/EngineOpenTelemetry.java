package io.meshspan.sdk.engine;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.logs.LoggerProvider;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;

/** OpenTelemetry's SDK with Meshspan's span engine. */
record EngineOpenTelemetry(OpenTelemetrySdk sdk, SpanEngine engine) implements OpenTelemetry {
  @Override
  public TracerProvider getTracerProvider() {
    return engine;
  }

  @Override
  public MeterProvider getMeterProvider() {
    return sdk.getMeterProvider();
  }

  @Override
  public LoggerProvider getLogsBridge() {
    return sdk.getLogsBridge();
  }

  @Override
  public ContextPropagators getPropagators() {
    return sdk.getPropagators();
  }
}
