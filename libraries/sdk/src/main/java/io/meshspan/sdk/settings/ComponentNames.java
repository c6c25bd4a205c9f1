package io.meshspan.sdk.settings;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurablePropagatorProvider;
import io.opentelemetry.sdk.autoconfigure.spi.internal.ConfigurableMetricReaderProvider;
import io.opentelemetry.sdk.autoconfigure.spi.logs.ConfigurableLogRecordExporterProvider;
import io.opentelemetry.sdk.autoconfigure.spi.metrics.ConfigurableMetricExporterProvider;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSamplerProvider;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSpanExporterProvider;
import io.opentelemetry.sdk.common.export.Compressor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Removes the names of samplers, exporters, propagators and compressors that are not on the class
 * path. OpenTelemetry would fail to start, and a Java agent does not try again.
 */
public final class ComponentNames {
  private static final String NONE = "none";
  private static final Set<String> BUILT_IN_SAMPLERS =
      Set.of(
          "always_on",
          "always_off",
          "traceidratio",
          "parentbased_always_on",
          "parentbased_always_off",
          "parentbased_traceidratio");
  private static final Map<String, String> ARTIFACTS =
      Map.of(
          "prometheus", "opentelemetry-exporter-prometheus",
          "console", "opentelemetry-exporter-logging",
          "logging", "opentelemetry-exporter-logging",
          "logging-otlp", "opentelemetry-exporter-logging-otlp",
          "b3", "opentelemetry-extension-trace-propagators",
          "b3multi", "opentelemetry-extension-trace-propagators");

  private final ConfigProperties settings;
  private final Fallbacks fallbacks;
  private final Map<String, String> corrected = new HashMap<>();

  private ComponentNames(ConfigProperties settings, Fallbacks fallbacks) {
    this.settings = settings;
    this.fallbacks = fallbacks;
  }

  /** The values to replace, by property; null unsets a property. */
  public static Map<String, String> corrected(ConfigProperties settings, Fallbacks fallbacks) {
    ComponentNames names = new ComponentNames(settings, fallbacks);
    try {
      names.checkAll();
    } catch (LinkageError e) {
      // The OpenTelemetry of an older Java agent cannot list its components.
    }
    return names.corrected;
  }

  private void checkAll() {
    checkName(Settings.SAMPLER, this::isSampler);
    checkList(Settings.EXPORTERS, this::isSpanExporter);
    checkList(OpenTelemetrySettings.METRICS_EXPORTER, this::isMetricExporter);
    checkList(OpenTelemetrySettings.LOGS_EXPORTER, this::isLogExporter);
    checkList(OpenTelemetrySettings.PROPAGATORS, this::isPropagator);
    Predicate<String> isCompression = this::isCompression;
    checkName(OpenTelemetrySettings.COMPRESSION, isCompression);
    for (Setting<String> ofSignal : OpenTelemetrySettings.COMPRESSION.listOfSignals()) {
      checkName(ofSignal, isCompression);
    }
  }

  private void checkName(Setting<String> setting, Predicate<String> isKnown) {
    String name = settings.getString(setting.property());
    if (name != null && !isKnown.test(name)) {
      corrected.putAll(fallbacks.ignore(setting, name, unknown(setting, name)));
    }
  }

  private void checkList(Setting<List<String>> setting, Predicate<String> isKnown) {
    String value = settings.getString(setting.property());
    if (value == null) {
      return;
    }
    List<String> names = new ArrayList<>(new LinkedHashSet<>(setting.of(settings)));
    if (names.contains(NONE)) {
      if (names.size() > 1) {
        fallbacks.warn(setting + ": none excludes other names, got " + value + ". none is used.");
      }
      corrected.put(setting.property(), NONE);
      return;
    }
    List<String> unknown = new ArrayList<>(names);
    unknown.removeIf(isKnown);
    names.removeAll(unknown);
    if (names.isEmpty()) {
      corrected.putAll(fallbacks.ignore(setting, value, unknown(setting, value)));
      return;
    }
    for (String name : unknown) {
      fallbacks.warn(unknown(setting, name) + ". It is left out.");
    }
    corrected.put(setting.property(), String.join(",", names));
  }

  private static String unknown(Setting<?> setting, String name) {
    return ARTIFACTS.containsKey(name)
        ? setting + " is " + name + ", which needs " + ARTIFACTS.get(name) + " on the class path"
        : setting + ": must be " + setting.allowed() + ", got " + name;
  }

  // Built-in names come first, so that a usual start does not search the class path twice.

  private boolean isSampler(String name) {
    return BUILT_IN_SAMPLERS.contains(name)
        || isProvided(
            ConfigurableSamplerProvider.class,
            ConfigurableSamplerProvider::getName,
            name.equals("parentbased_jaeger_remote") ? "jaeger_remote" : name);
  }

  private boolean isSpanExporter(String name) {
    return name.equals("otlp")
        || isProvided(
            ConfigurableSpanExporterProvider.class,
            ConfigurableSpanExporterProvider::getName,
            name);
  }

  private boolean isMetricExporter(String name) {
    return name.equals("otlp")
        || isProvided(
            ConfigurableMetricExporterProvider.class,
            ConfigurableMetricExporterProvider::getName,
            name)
        || isProvided(
            ConfigurableMetricReaderProvider.class,
            ConfigurableMetricReaderProvider::getName,
            name);
  }

  private boolean isLogExporter(String name) {
    return name.equals("otlp")
        || isProvided(
            ConfigurableLogRecordExporterProvider.class,
            ConfigurableLogRecordExporterProvider::getName,
            name);
  }

  private boolean isPropagator(String name) {
    return name.equals("tracecontext")
        || name.equals("baggage")
        || isProvided(
            ConfigurablePropagatorProvider.class, ConfigurablePropagatorProvider::getName, name);
  }

  private boolean isCompression(String name) {
    return name.equals("gzip")
        || name.equals(NONE)
        || isProvided(Compressor.class, Compressor::getEncoding, name);
  }

  private <T> boolean isProvided(Class<T> type, Function<T, String> nameOf, String name) {
    for (T provider : settings.getComponentLoader().load(type)) {
      if (name.equals(nameOf.apply(provider))) {
        return true;
      }
    }
    return false;
  }
}
