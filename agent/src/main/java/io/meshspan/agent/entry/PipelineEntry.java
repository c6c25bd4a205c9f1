package io.meshspan.agent.entry;

import io.opentelemetry.javaagent.extension.AgentListener;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizer;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizerProvider;
import java.util.Optional;

/** Entry point for {@code AgentPipeline}. */
public final class PipelineEntry implements AutoConfigurationCustomizerProvider, AgentListener {
  private final Optional<AutoConfigurationCustomizerProvider> pipeline =
      Delegates.create(
          AutoConfigurationCustomizerProvider.class, "io.meshspan.agent.AgentPipeline");

  /** For the service loader. */
  public PipelineEntry() {}

  @Override
  public void customize(AutoConfigurationCustomizer sdk) {
    pipeline.ifPresent(delegate -> delegate.customize(sdk));
  }

  @Override
  public void afterAgent(AutoConfiguredOpenTelemetrySdk agent) {
    pipeline.ifPresent(delegate -> ((AgentListener) delegate).afterAgent(agent));
  }

  @Override
  public int order() {
    return pipeline.map(AutoConfigurationCustomizerProvider::order).orElse(0);
  }
}
