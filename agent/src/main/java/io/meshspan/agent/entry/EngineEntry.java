package io.meshspan.agent.entry;

import io.opentelemetry.javaagent.tooling.BeforeAgentListener;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import java.util.Optional;

/** Entry point for {@code AgentEngine}. */
public final class EngineEntry implements BeforeAgentListener {
  private final Optional<BeforeAgentListener> engine =
      Delegates.create(BeforeAgentListener.class, "io.meshspan.agent.AgentEngine");

  /** For the service loader. */
  public EngineEntry() {}

  @Override
  public void beforeAgent(AutoConfiguredOpenTelemetrySdk agent) {
    engine.ifPresent(delegate -> delegate.beforeAgent(agent));
  }

  @Override
  public int order() {
    return engine.map(BeforeAgentListener::order).orElse(0);
  }
}
