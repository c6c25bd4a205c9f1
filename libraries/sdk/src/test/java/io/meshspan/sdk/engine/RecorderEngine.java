package io.meshspan.sdk.engine;

import io.meshspan.api.Recorder;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.List;

/** Runs the typed API's tests with Meshspan's span engine. */
public final class RecorderEngine implements Recorder.Engine {
  /** For the service loader. */
  public RecorderEngine() {}

  @Override
  public TracerProvider over(SdkTracerProvider provider, SpanProcessor processor) {
    return new SpanEngine(
        provider, Resource.getDefault(), List.of(processor), new ShutdownListener());
  }
}
