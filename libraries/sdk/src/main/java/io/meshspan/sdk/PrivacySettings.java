package io.meshspan.sdk;

import io.meshspan.sdk.settings.Environment;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;

/** Closes the ways around strict privacy's filter, which sees only spans. */
final class PrivacySettings {
  private static final List<String> OTHER_SIGNALS =
      List.of("otel.logs.exporter", "otel.metrics.exporter");

  private PrivacySettings() {}

  /** Turns off log records, which are free text, and metrics, whose labels may be. Never throws. */
  static Map<String, String> onlySpans(ConfigProperties settings, SettingsReport report) {
    Map<String, String> off = new HashMap<>();
    if (settings.getString(Settings.PRIVACY.property(), "").equals("strict")) {
      for (String property : OTHER_SIGNALS) {
        off.put(property, "none");
        if (!settings.getString(property, "none").equals("none")) {
          report.warn(
              String.format(
                  "%s is ignored: %s=strict sends only spans.",
                  property.toUpperCase(Locale.ROOT).replace('.', '_'), Settings.PRIVACY));
        }
      }
    }
    return report.derived(Settings.PRIVACY.variable(), off);
  }

  /** The same for an SDK that a configuration file has built. */
  static void onlySpans(OpenTelemetrySdk sdk, SettingsReport report) {
    sdk.getSdkLoggerProvider().shutdown();
    sdk.getSdkMeterProvider().shutdown();
    report.remark(
        Level.INFO,
        Settings.PRIVACY + "=strict sends only spans, whatever the configuration file says.");
  }

  /**
   * Checks that no typo in the setting's name leaves strict privacy off.
   *
   * @throws ConfigurationException if one does
   */
  static void checkSpelling(ConfigProperties settings, CodeSettings code) {
    if (Settings.PRIVACY.isGiven(settings)) {
      return;
    }
    Optional<String> misspelt =
        Environment.ofThisProcess()
            .misspeltPrivacy()
            .or(Environment.ofCode(code.settings())::misspeltPrivacy);
    if (misspelt.isPresent()) {
      throw new ConfigurationException(
          misspelt.get()
              + " is not a setting, and ignoring it could send users' data. Write "
              + Settings.PRIVACY
              + "=strict");
    }
  }
}
