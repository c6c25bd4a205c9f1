package io.meshspan.sdk.settings;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Corrects settings as OpenTelemetry's specification requires, which its Java SDK does only in
 * part: blank values count as unset, surrounding spaces and letter case do not matter, and invalid
 * values are ignored with a warning. Only invalid endpoints, TLS files and redaction settings are
 * errors, which turn tracing off: a default could send data elsewhere, or unprotected.
 */
public final class SpecificationDefaults {
  private static final Set<Setting<?>> NEVER_IGNORED =
      Set.of(
          Settings.CONFIG_FILE,
          Settings.OTLP_ENDPOINT,
          Settings.OTLP_TRACES_ENDPOINT,
          Settings.JAEGER_ENDPOINT,
          Settings.OLD_ENDPOINT,
          OpenTelemetrySettings.CERTIFICATE,
          OpenTelemetrySettings.CLIENT_KEY,
          OpenTelemetrySettings.CLIENT_CERTIFICATE,
          Settings.PRIVACY,
          Settings.REDACTION,
          Settings.REDACTED,
          Settings.REDACTION_KEY,
          Settings.REDACTION_KEY_FILE);
  private static final Pattern NAME =
      Pattern.compile("\\b(?:otel|meshspan)\\.[a-z._]*[a-z]|\\b(?:OTEL|MESHSPAN)_[A-Z_]*[A-Z]");
  private static final String PROMETHEUS_FAILED = "Could not create Prometheus HTTP server";

  private SpecificationDefaults() {}

  /**
   * The values to replace, by property; null unsets a property.
   *
   * @param warning receives a message for each ignored value
   */
  public static Map<String, String> of(ConfigProperties settings, Consumer<String> warning) {
    return of(settings, new Fallbacks(List.of(), warning));
  }

  /** The values to replace, by property; blank and invalid ones get their fallback. */
  public static Map<String, String> of(ConfigProperties settings, Fallbacks fallbacks) {
    Map<String, String> corrected = new HashMap<>();
    // Loops, not streams: this runs at every start, and loading streams takes longer.
    for (Setting<?> setting : Catalogue.list()) {
      correct(setting, settings, corrected, fallbacks);
      for (Setting<?> ofSignal : setting.listOfSignals()) {
        correct(ofSignal, settings, corrected, fallbacks);
      }
    }
    return corrected;
  }

  private static void correct(
      Setting<?> setting,
      ConfigProperties settings,
      Map<String, String> corrected,
      Fallbacks fallbacks) {
    String value = settings.getString(setting.property());
    // Some settings are also listed for traces only.
    if (value == null || corrected.containsKey(setting.property())) {
      return;
    }
    String text = setting.canonical(value.strip());
    if (text.isEmpty()) {
      corrected.put(setting.property(), fallbacks.of(setting, text).orElse(null));
      return;
    }
    Optional<String> error = isNeverIgnored(setting) ? Optional.empty() : setting.error(text);
    if (error.isPresent()) {
      corrected.putAll(fallbacks.ignore(setting, text, error.get()));
    } else if (!text.equals(value)) {
      corrected.put(setting.property(), text);
    }
  }

  static boolean isNeverIgnored(Setting<?> setting) {
    return Catalogue.named(setting.property()).filter(NEVER_IGNORED::contains).isPresent();
  }

  /**
   * The values to replace after a component has rejected a setting. Empty if the setting is unknown
   * or must not be ignored.
   *
   * @param reason the error message, without a full stop
   */
  public static Optional<Map<String, String>> after(
      ConfigurationException error,
      String reason,
      ConfigProperties settings,
      Consumer<String> warning) {
    Fallbacks fallbacks = new Fallbacks(List.of(Catalogue.presets()), warning);
    if (reason.contains(PROMETHEUS_FAILED)) {
      return Optional.of(
          fallbacks.ignore(
              OpenTelemetrySettings.METRICS_EXPORTER,
              "prometheus",
              "OTEL_METRICS_EXPORTER is prometheus, which cannot listen on"
                  + " OTEL_EXPORTER_PROMETHEUS_HOST and OTEL_EXPORTER_PROMETHEUS_PORT"));
    }
    return named(error)
        .filter(setting -> setting.isGiven(settings) && !isNeverIgnored(setting))
        .map(setting -> fallbacks.ignore(setting, settings.getString(setting.property()), reason));
  }

  private static Optional<Setting<?>> named(Throwable error) {
    for (Throwable each = error; each != null; each = each.getCause()) {
      Matcher name = NAME.matcher(String.valueOf(each.getMessage()));
      while (name.find()) {
        Optional<Setting<?>> setting = Catalogue.named(Catalogue.property(name.group()));
        if (setting.isPresent()) {
          return setting;
        }
      }
    }
    return Optional.empty();
  }
}
