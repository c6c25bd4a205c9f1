package io.meshspan.sdk.engine;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizer;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SdkTracerProviderBuilder;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.logging.Logger;

/**
 * Selects the span engine at start: Meshspan's, with the sampler, limits, processors and resource
 * that OpenTelemetry's autoconfiguration created; or OpenTelemetry's, if {@code
 * MESHSPAN_SPAN_ENGINE=opentelemetry} is set or a plug-in is installed that Meshspan's does not
 * support.
 *
 * <pre>{@code
 * EngineChoice choice = new EngineChoice();
 * OpenTelemetrySdk sdk = choice.watch(builder).build().getOpenTelemetrySdk();
 * OpenTelemetry openTelemetry = choice.over(sdk);   // flushed and shut down through the SDK
 * }</pre>
 *
 * <p>For one start. Not thread-safe.
 */
public final class EngineChoice {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");
  private static final String MESHSPAN = "meshspan";
  private static final String SETTING = "meshspan.span.engine";
  private static final String TELEMETRY = "otel.experimental.sdk.telemetry.version";

  private final List<SpanProcessor> processors = new ArrayList<>();
  private final ShutdownListener closing = new ShutdownListener();
  private final String standard;
  private Resource resource = Resource.empty();
  private boolean isSelected;

  /** Defaults to Meshspan's engine. */
  public EngineChoice() {
    this(MESHSPAN);
  }

  /**
   * Defaults to the given engine.
   *
   * @param standard {@code meshspan} or {@code opentelemetry}
   */
  public EngineChoice(String standard) {
    this.standard = standard;
  }

  /** Observes the configuration of an SDK, after all other customizers. */
  public <C extends AutoConfigurationCustomizer> C watch(C sdk) {
    sdk.addPropertiesCustomizer(
        settings -> {
          configure(sdk); // late, so that extensions on the class path come first
          return Map.of();
        });
    return sdk;
  }

  /** Whether the settings select Meshspan's engine. */
  public boolean isWanted(ConfigProperties settings) {
    String engine = settings.getString(SETTING, standard).toLowerCase(Locale.ROOT);
    if (!List.of(MESHSPAN, "opentelemetry").contains(engine)) {
      throw new ConfigurationException(
          SETTING + " must be meshspan or opentelemetry, got " + engine);
    }
    // Only OpenTelemetry's engine reports these metrics.
    return engine.equals(MESHSPAN)
        && !settings.getString(TELEMETRY, "legacy").equalsIgnoreCase("latest");
  }

  /** The OpenTelemetry for applications: the configured SDK, with Meshspan's engine if selected. */
  public OpenTelemetry over(OpenTelemetrySdk sdk) {
    // Without processors, OpenTelemetry's spans are no-ops.
    if (!isSelected || processors.isEmpty()) {
      return sdk;
    }
    SdkTracerProvider provider = sdk.getSdkTracerProvider();
    if (!hasOnlyObservedParts(provider)) {
      LOGGER.info(
          "OpenTelemetry's span engine is used instead of Meshspan's faster one, which does not"
              + " support the processor, ID generator or clock that was set on the tracer"
              + " provider.");
      return sdk;
    }
    return new EngineOpenTelemetry(
        sdk,
        new SpanEngine(provider, EngineResource.of(resource), List.copyOf(processors), closing));
  }

  private void configure(AutoConfigurationCustomizer settings) {
    settings
        .addResourceCustomizer((built, all) -> resource = built)
        .addSpanProcessorCustomizer(
            (processor, all) -> {
              processors.add(processor);
              return processor;
            })
        .addTracerProviderCustomizer(this::configured);
  }

  private SdkTracerProviderBuilder configured(
      SdkTracerProviderBuilder provider, ConfigProperties settings) {
    isSelected = isWanted(settings);
    return isSelected && !processors.isEmpty() ? provider.addSpanProcessorFirst(closing) : provider;
  }

  /**
   * A provider exposes its processors, clock and ID generator only in {@code toString()}, which is
   * compared with that of a provider built from the observed parts.
   */
  private boolean hasOnlyObservedParts(SdkTracerProvider provider) {
    var same =
        SdkTracerProvider.builder()
            .setResource(resource)
            .setSpanLimits(provider::getSpanLimits)
            .setSampler(provider.getSampler())
            .addSpanProcessor(closing);
    processors.forEach(same::addSpanProcessor);
    try {
      return parts(provider).equals(parts(same.build()));
    } catch (RuntimeException e) { // a component's toString() failed
      return false;
    }
  }

  /** Ignores the configurator that disables scopes, which the engine asks the provider for. */
  private static String parts(SdkTracerProvider provider) {
    return provider.toString().replaceFirst(", tracerConfigurator=.*", "");
  }
}
