package io.meshspan.sdk.settings;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All settings, grouped by topic. Immutable. */
public final class Catalogue {
  /** Each OTLP setting also exists for a single signal. */
  private static final Pattern OF_A_SIGNAL =
      Pattern.compile("(otel\\.exporter\\.otlp\\.)(?:traces|metrics|logs)\\.(.+)");

  private static final List<Topic> TOPICS =
      List.of(
          new Topic(
              "Process and resource",
              List.of(
                  Settings.DISABLED,
                  Settings.SERVICE_NAME,
                  Settings.NODE_ID,
                  Settings.NODE_LIFECYCLE,
                  Settings.PAUSE_THRESHOLD,
                  Settings.SLOW_SPAN_THRESHOLD,
                  Settings.RESOURCE_ATTRIBUTES,
                  OpenTelemetrySettings.ENTITIES,
                  Settings.CONFIG_FILE)),
          new Topic(
              "Exporters",
              List.of(
                  Settings.EXPORTERS,
                  Settings.OTLP_ENDPOINT,
                  Settings.OTLP_PROTOCOL,
                  Settings.OTLP_TRACES_ENDPOINT,
                  Settings.OTLP_TRACES_PROTOCOL,
                  Settings.TOKEN_FILE,
                  OpenTelemetrySettings.HEADERS,
                  OpenTelemetrySettings.CERTIFICATE,
                  OpenTelemetrySettings.CLIENT_KEY,
                  OpenTelemetrySettings.CLIENT_CERTIFICATE,
                  OpenTelemetrySettings.TIMEOUT,
                  OpenTelemetrySettings.COMPRESSION,
                  Settings.EXPORTER_HEADER,
                  Settings.JAEGER_ENDPOINT,
                  Settings.JAEGER_TIMEOUT,
                  Settings.JAEGER_AGENT_HOST,
                  Settings.JAEGER_AGENT_PORT,
                  Settings.JAEGER_USER,
                  Settings.JAEGER_PASSWORD,
                  Settings.JAEGER_TOKEN)),
          new Topic(
              "Queue and spool",
              List.of(
                  Settings.QUEUE_SIZE,
                  Settings.BATCH_SIZE,
                  Settings.DELAY,
                  Settings.ANSWER_TIMEOUT,
                  Settings.SPOOL,
                  Settings.SPOOL_BYTES)),
          new Topic(
              "Sampling",
              List.of(
                  Settings.SAMPLER,
                  Settings.SAMPLER_ARGUMENT,
                  Settings.SAMPLING_RULES,
                  Settings.TAIL_SAMPLING,
                  Settings.TAIL_KEEP,
                  Settings.TAIL_SHARE,
                  Settings.TAIL_WAIT,
                  Settings.TAIL_SPANS)),
          new Topic(
              "Redaction",
              List.of(
                  Settings.PRIVACY,
                  Settings.REDACTION,
                  Settings.REDACTED,
                  Settings.REDACTION_KEY,
                  Settings.REDACTION_KEY_FILE)),
          new Topic(
              "JVM diagnostics of the Java agent",
              List.of(
                  Settings.EVIDENCE_LOGS,
                  Settings.EVIDENCE_THREADS,
                  Settings.EVIDENCE_RESOURCES,
                  Settings.EVIDENCE_TCP,
                  Settings.EVIDENCE_COUNTERS,
                  Settings.EVIDENCE_HOOKS,
                  Settings.EVIDENCE_PROFILE,
                  Settings.EVIDENCE_SETTINGS,
                  Settings.EVIDENCE_EXIT,
                  Settings.EVIDENCE_HALT_WAIT,
                  Settings.EVIDENCE_TEXT)),
          new Topic("Span limits, propagation and engine", OpenTelemetrySettings.RECORDING),
          new Topic("Metrics and logs", OpenTelemetrySettings.METRICS_AND_LOGS),
          new Topic(
              "Deprecated settings",
              List.of(
                  Settings.OLD_ENABLED,
                  Settings.OLD_SERVICE_NAME,
                  Settings.OLD_ENDPOINT,
                  Settings.OLD_AGENT_HOST,
                  Settings.OLD_AGENT_PORT,
                  Settings.OLD_SAMPLER,
                  Settings.OLD_SAMPLER_ARGUMENT,
                  Settings.OLD_TAGS,
                  Settings.OLD_PROPAGATION)));

  private static final List<Setting<?>> ALL = new ArrayList<>();
  private static final Map<String, Setting<?>> BY_PROPERTY = new HashMap<>();

  static {
    for (Topic topic : TOPICS) {
      for (Setting<?> setting : topic.settings()) {
        ALL.add(setting);
        BY_PROPERTY.put(property(setting.property()), setting);
      }
    }
  }

  private Catalogue() {}

  public static List<Topic> topics() {
    return TOPICS;
  }

  static Stream<Setting<?>> all() {
    return ALL.stream();
  }

  /** Like {@link #all}, without loading streams at start. */
  static List<Setting<?>> list() {
    return Collections.unmodifiableList(ALL);
  }

  /** The setting with this property name; for one signal's OTLP setting, that for all signals. */
  public static Optional<Setting<?>> named(String property) {
    Setting<?> exactly = BY_PROPERTY.get(property(property));
    return exactly != null
        ? Optional.of(exactly)
        : Optional.ofNullable(BY_PROPERTY.get(OF_A_SIGNAL.matcher(property).replaceFirst("$1$2")));
  }

  /** Defaults that differ from OpenTelemetry's, by property. */
  public static Map<String, String> presets() {
    return OpenTelemetrySettings.PRESET.stream()
        .collect(Collectors.toUnmodifiableMap(Setting::property, Setting::otherwise));
  }

  /** Defaults that OpenTelemetry's exporters need behind Meshspan's queues, by property. */
  public static Map<String, String> ofThePipeline() {
    return Map.of(
        OpenTelemetrySettings.NO_RETRY.property(), OpenTelemetrySettings.NO_RETRY.otherwise());
  }

  /**
   * Checks the value of every setting that has an effect.
   *
   * @throws ConfigurationException for the first invalid value
   */
  public static void check(ConfigProperties settings) {
    if (!Settings.DISABLED.of(settings).equals("true")) {
      OtlpConnection.ofTraces(settings).check();
      all()
          .filter(each -> !each.isOtlp() && each.doesSomething(settings))
          .forEach(each -> each.given(settings));
    }
  }

  /** The property name for an environment variable; a property name is returned as it is. */
  public static String property(String variable) {
    return variable.toLowerCase(Locale.ROOT).replace('_', '.');
  }
}
