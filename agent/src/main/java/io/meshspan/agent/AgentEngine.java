package io.meshspan.agent;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.incubator.ExtendedOpenTelemetry;
import io.opentelemetry.api.incubator.config.ConfigProvider;
import io.opentelemetry.api.logs.LoggerProvider;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.javaagent.tooling.BeforeAgentListener;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;

/**
 * Records the agent's spans with Meshspan's engine if {@code MESHSPAN_SPAN_ENGINE=meshspan} is set:
 * replaces the agent's global OpenTelemetry before classes are instrumented. The agent does not
 * officially support this, so it is off by default.
 */
public final class AgentEngine implements BeforeAgentListener {
  /** For the entry class, which calls it by reflection. */
  public AgentEngine() {}

  @Override
  public void beforeAgent(AutoConfiguredOpenTelemetrySdk agent) {
    OpenTelemetrySdk sdk = agent.getOpenTelemetrySdk();
    AgentPipeline.addToFile(sdk); // before any span, which afterAgent does not guarantee
    OpenTelemetry ours = AgentPipeline.PIPELINE.withEngine(sdk);
    if (ours != sdk) {
      GlobalOpenTelemetry.resetForTest();
      GlobalOpenTelemetry.set(
          sdk instanceof ExtendedOpenTelemetry extended ? new Extended(ours, extended) : ours);
    }
  }

  @Override
  public int order() {
    return 0;
  }

  /** Adds the configuration that the agent's instrumentation reads. */
  private record Extended(OpenTelemetry engine, ExtendedOpenTelemetry agent)
      implements ExtendedOpenTelemetry {
    @Override
    public TracerProvider getTracerProvider() {
      return new ExtendedTracers(engine.getTracerProvider());
    }

    @Override
    public MeterProvider getMeterProvider() {
      return engine.getMeterProvider();
    }

    @Override
    public LoggerProvider getLogsBridge() {
      return engine.getLogsBridge();
    }

    @Override
    public ContextPropagators getPropagators() {
      return engine.getPropagators();
    }

    @Override
    public ConfigProvider getConfigProvider() {
      return agent.getConfigProvider();
    }
  }
}
