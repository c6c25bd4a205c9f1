package io.meshspan.sdk;

import io.meshspan.sdk.export.BatchExport;
import io.meshspan.sdk.file.FileProcessors;
import io.meshspan.sdk.file.RedactingProcessor;
import io.meshspan.sdk.inflight.OpenSpans;
import io.meshspan.sdk.redaction.Redaction;
import io.meshspan.sdk.settings.Settings;
import io.meshspan.sdk.slow.SlowSpans;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds redaction to an SDK that OpenTelemetry has built from a configuration file, and so without
 * the {@link Pipeline}.
 */
final class FilePipeline {
  private final FileProcessors file;
  private final ConfigProperties ofProcess;
  private final Resource resource;
  private final List<SpanProcessor> all = new ArrayList<>();
  private final List<RedactingProcessor> exporting = new ArrayList<>();
  private ProcessSpans process; // null unless they are added

  private FilePipeline(FileProcessors file, ConfigProperties settings)
      throws ReflectiveOperationException {
    this.file = file;
    resource = file.resource();
    ofProcess = settings;
    Redaction redaction = null; // until a processor needs it
    for (SpanProcessor each : file.list()) {
      if (each instanceof RedactingProcessor ours) {
        all.add(ours);
        exporting.add(0, ours);
      } else if (each.isEndRequired()) {
        redaction = redaction == null ? Redaction.of(settings) : redaction;
        RedactingProcessor wrapped = RedactingProcessor.before(each, redaction, settings, resource);
        all.add(wrapped);
        exporting.add(wrapped);
      } else {
        all.add(each);
      }
    }
  }

  /**
   * Redacts the spans of all processors. Empty if none takes ended spans, or if that is impossible.
   *
   * @throws ConfigurationException if a setting is invalid; the SDK then records no spans
   */
  static Optional<FilePipeline> addTo(
      OpenTelemetrySdk sdk, ConfigProperties settings, SettingsReport report) {
    boolean isStrict = false;
    try {
      PrivacySettings.checkSpelling(settings, CodeSettings.none());
      isStrict = Settings.PRIVACY.of(settings).equals("strict");
      if (isStrict) {
        PrivacySettings.onlySpans(sdk, report);
      }
      FilePipeline pipeline =
          new FilePipeline(new FileProcessors(sdk.getSdkTracerProvider()), settings);
      if (pipeline.exporting.isEmpty()) {
        return Optional.empty();
      }
      pipeline.file.replace(pipeline.all);
      if (!isStrict) {
        pipeline.warnOfResource(report);
      }
      return Optional.of(pipeline);
    } catch (ConfigurationException e) {
      sdk.shutdown();
      throw e;
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      if (isStrict) {
        sdk.shutdown();
        throw new ConfigurationException(
            Settings.PRIVACY
                + "=strict cannot be enforced with a configuration file and this version of OpenTelemetry; use variables",
            e);
      }
      report.warn(
          "With a configuration file and this version of OpenTelemetry, only the processor meshspan"
              + " redacts spans, and there are no JVM diagnostics ("
              + e
              + "). Replace the file's other processors by meshspan, or use variables.");
      return Optional.empty();
    }
  }

  private void warnOfResource(SettingsReport report) {
    Attributes redacted = exporting.get(0).redaction().redacted(resource).getAttributes();
    resource
        .getAttributes()
        .forEach(
            (key, value) -> {
              if (!value.equals(redacted.get(key))) {
                report.warn(
                    "Metrics and logs have the resource's "
                        + key.getKey()
                        + " unredacted. If the configuration file exports them, remove that"
                        + " attribute from its resource.");
              }
            });
  }

  /** The settings of the process, with the redaction of a processor {@code meshspan}. */
  ConfigProperties settings() {
    return exporting.get(0).settings();
  }

  /** The queues of a processor {@code meshspan}. */
  Optional<BatchExport> queues() {
    return exporting.get(0).queue() instanceof BatchExport ours
        ? Optional.of(ours)
        : Optional.empty();
  }

  /** Adds a processor before those of the file, and the spans of the process's start and stop. */
  void extend(SpanProcessor first) throws ReflectiveOperationException {
    all.add(0, first);
    file.replace(all); // also if a setting of the next step is invalid
    process = new ProcessSpans(first, afterSampling(), resource, ofProcess);
    all.set(0, process);
    file.replace(all);
    process.start();
  }

  /** Samples slow spans, unless that is turned off. */
  void add(SlowSpans slowSpans, OpenSpans openSpans, SettingsReport report) {
    try {
      SpanProcessor none = SpanProcessor.composite();
      SpanProcessor sampling = slowSpans.before(none, ofProcess);
      if (sampling != none) {
        exporting.forEach(each -> each.beforeRedaction(slowSpans::withProfile));
        all.add(openSpans.before(sampling));
        file.replace(all);
      }
    } catch (ConfigurationException | ReflectiveOperationException e) {
      report.warn("Slow spans are not sampled: " + e.getMessage() + ".");
    }
  }

  void omitNodeStop() {
    if (process != null) {
      process.omitStop();
    }
  }

  OpenTelemetry unsampled(SpanLimits limits) {
    SdkTracerProvider tracers =
        SdkTracerProvider.builder()
            .setResource(resource)
            .setSpanLimits(limits)
            .addSpanProcessor(afterSampling())
            .build();
    return OpenTelemetrySdk.builder().setTracerProvider(tracers).build();
  }

  private SpanProcessor afterSampling() {
    return SpanProcessor.composite(exporting.stream().map(RedactingProcessor::unsampled).toList());
  }
}
