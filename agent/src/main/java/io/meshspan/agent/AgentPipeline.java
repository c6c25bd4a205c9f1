package io.meshspan.agent;

import io.meshspan.sdk.PipelineCustomizer;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.javaagent.extension.AgentListener;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizer;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizerProvider;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.Map;

/**
 * Adds Meshspan's pipeline to the agent's SDK. The agent creates an instance for each of both
 * interfaces.
 */
public final class AgentPipeline implements AutoConfigurationCustomizerProvider, AgentListener {
  static final PipelineCustomizer PIPELINE = new PipelineCustomizer();

  private static final String THREADS = "otel.javaagent.add-thread-details";

  private static volatile ConfigProperties exportSettings; // null unless spans are exported

  /** For the entry class, which calls it by reflection. */
  public AgentPipeline() {}

  @Override
  public void customize(AutoConfigurationCustomizer sdk) {
    PIPELINE.customize(sdk);
    // The application has no code that could announce its stop, so that would look like a crash.
    sdk.addPropertiesSupplier(() -> Map.of(Settings.NODE_LIFECYCLE.property(), "on"))
        .addPropertiesCustomizer(AgentPipeline::withoutThreadDetails)
        .addLogRecordProcessorCustomizer(MaskedLogs::before)
        .addSpanProcessorCustomizer(
            (next, settings) -> {
              exportSettings = settings;
              return PIPELINE.isEngineWanted(settings)
                  ? SpanProcessor.composite(new JsonRpcUrls(), new ThreadDetails(), next)
                  : SpanProcessor.composite(new JsonRpcUrls(), next);
            });
  }

  /** Turns off the agent's processor for thread details, which Meshspan's engine does not call. */
  private static Map<String, String> withoutThreadDetails(ConfigProperties settings) {
    return PIPELINE.isEngineWanted(settings) ? Map.of(THREADS, "false") : Map.of();
  }

  /** Keeps redaction and filters if a configuration file has replaced the pipeline. Idempotent. */
  static void addToFile(OpenTelemetrySdk sdk) {
    PIPELINE
        .addToFile(sdk, new JsonRpcUrls())
        .ifPresent(
            settings -> {
              exportSettings = settings;
              MaskedLogs.addTo(sdk.getSdkLoggerProvider(), settings);
            });
  }

  @Override
  public void afterAgent(AutoConfiguredOpenTelemetrySdk agent) {
    addToFile(agent.getOpenTelemetrySdk()); // in case the agent has not called AgentEngine
    PIPELINE.measureWith(agent.getOpenTelemetrySdk().getMeterProvider());
    if (exportSettings != null) {
      new ExtensionHost(agent.getOpenTelemetrySdk(), exportSettings).start();
    }
  }

  @Override
  public int order() {
    return PIPELINE.order();
  }
}
