package io.meshspan.sdk;

import io.meshspan.sdk.engine.EngineChoice;
import io.meshspan.sdk.export.BatchExport;
import io.meshspan.sdk.export.HealthJson;
import io.meshspan.sdk.settings.Environment;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizer;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizerProvider;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Logger;

/**
 * Adds Meshspan's pipeline to an SDK that is started by OpenTelemetry's Java agent or a framework:
 * redaction, tail sampling, a queue and a spool for each exporter, and span accounting, with the
 * same settings as {@link MeshspanSdk}.
 *
 * <p>Invalid settings are logged and ignored. An invalid endpoint, TLS file or redaction setting
 * disables the SDK instead, with its metrics and logs.
 *
 * <p>Use one instance per SDK. Thread-safe.
 */
public final class PipelineCustomizer implements AutoConfigurationCustomizerProvider {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");
  private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(10);

  private static final String ENGINE = "opentelemetry";

  /** Where an SDK of others differs from {@link MeshspanSdk}. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          Settings.ENGINE.property(),
          ENGINE,
          "otel.metrics.exporter",
          "otlp",
          "otel.logs.exporter",
          "otlp");

  private final SettingsReport report = new SettingsReport();
  private final Pipeline pipeline =
      new Pipeline(
          CodeSettings.none(),
          report,
          (targets, settings) -> BatchExport.start(targets, settings, SHUTDOWN_LIMIT));

  private final EngineChoice engine = new EngineChoice(ENGINE);

  /** For the service loader. */
  public PipelineCustomizer() {}

  @Override
  public void customize(AutoConfigurationCustomizer sdk) {
    pipeline.addTo(engine.watch(sdk), DEFAULTS);
    sdk.addPropertiesCustomizer(this::disabledIfUnsafe);
  }

  /** Logs what is wrong with the settings. An exception would end the start of the whole agent. */
  private Map<String, String> disabledIfUnsafe(ConfigProperties settings) {
    try {
      if (!Pipeline.isDisabled(settings)) {
        pipeline.check(settings);
      }
      return Map.of();
    } catch (ConfigurationException e) {
      report.warn("Tracing is off: " + Configuration.reasonWithRemedy(e) + ".");
      return Map.of(Settings.DISABLED.property(), "true");
    } finally {
      report.remarks().forEach(remark -> LOGGER.log(remark.level(), remark.text()));
      for (String line : Environment.ofThisProcess().misspelt()) {
        LOGGER.warning(line);
      }
    }
  }

  /**
   * Call it once the SDK is built, before its first span. OpenTelemetry ignores customizers if it
   * reads a configuration file, so this then adds redaction and the spans of the process's start
   * and stop. Idempotent.
   *
   * @param first a processor to run before those of the file
   * @return the settings in force, if this call has added to an SDK that exports spans
   */
  public Optional<ConfigProperties> addToFile(OpenTelemetrySdk sdk, SpanProcessor first) {
    int logged = report.remarks().size();
    try {
      Optional<FilePipeline> file =
          pipeline.addToFile(sdk, Map.of(Settings.NODE_LIFECYCLE.property(), "on"));
      if (file.isPresent()) {
        extend(file.get(), first);
      }
      return file.map(FilePipeline::settings);
    } catch (ConfigurationException e) {
      report.warn("Tracing is off: " + Configuration.reasonWithRemedy(e) + ".");
      return Optional.empty();
    } finally {
      report.remarks().stream().skip(logged).forEach(each -> LOGGER.log(each.level(), each.text()));
    }
  }

  private void extend(FilePipeline file, SpanProcessor first) {
    try {
      file.extend(first);
    } catch (ConfigurationException | ReflectiveOperationException e) {
      report.warn("This process records no start, stop or pause: " + e.getMessage() + ".");
    }
  }

  /** Whether the settings select Meshspan's span engine; here OpenTelemetry's is the default. */
  public boolean isEngineWanted(ConfigProperties settings) {
    return engine.isWanted(settings);
  }

  /**
   * Wraps the SDK with Meshspan's span engine, if that is selected and supports all installed
   * plug-ins; otherwise returns the SDK.
   */
  public OpenTelemetry withEngine(OpenTelemetrySdk sdk) {
    return engine.over(sdk);
  }

  /** See {@link MeshspanSdk#unsampled()}. Call it once the SDK is built. */
  public OpenTelemetry unsampled() {
    return pipeline.unsampled();
  }

  /** See {@link MeshspanSdk#onExport}. Call it once the SDK is built. */
  public void onExport(Consumer<List<SpanData>> listener) {
    pipeline.delivery().onExport(listener);
  }

  /** Makes the shutdown record no {@code mesh.node_stop}, for a process that has failed. */
  public void omitNodeStop() {
    pipeline.omitNodeStop();
  }

  /** Last, so that the exporters and processors of other extensions are included. */
  @Override
  public int order() {
    return Integer.MAX_VALUE;
  }

  /** Registers the pipeline's metrics with a meter provider. */
  public void measureWith(MeterProvider meters) {
    pipeline.measureWith(meters);
  }

  /** The exporters' endpoints or names, for a log line; "" if none is known. */
  public String destinations() {
    return pipeline.delivery().destinations();
  }

  /** The state of each exporter as JSON: see {@link MeshspanSdk#healthJson()}. */
  public String healthJson() {
    return HealthJson.of(pipeline.delivery().health());
  }
}
