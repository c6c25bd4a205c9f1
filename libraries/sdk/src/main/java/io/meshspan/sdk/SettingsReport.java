package io.meshspan.sdk;

import io.meshspan.sdk.settings.SpecificationDefaults;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.logging.Level;

/**
 * Collects warnings about the settings of a start, and where their values come from. Not
 * thread-safe.
 */
final class SettingsReport {
  private final Map<String, String> origins = new HashMap<>();
  private final Map<String, String> replacements = new HashMap<>();
  private final Set<Remark> remarks = new LinkedHashSet<>(); // a start may take several attempts
  private Optional<ConfigProperties> settings = Optional.empty();

  record Remark(Level level, String text) {}

  /** Records where these values come from, and returns them. */
  Map<String, String> derived(String origin, Map<String, String> values) {
    values.keySet().forEach(property -> origins.put(property, origin));
    return values;
  }

  void remark(Level level, String text) {
    remarks.add(new Remark(level, text));
  }

  void warn(String text) {
    remark(Level.WARNING, text);
  }

  /** Replacements for invalid settings, by property; null unsets a property. */
  Map<String, String> replacements() {
    return replacements;
  }

  /**
   * Runs {@code start}, and runs it again without each setting that turns out to be invalid: some
   * are only checked by OpenTelemetry's code or an extension while the SDK is built.
   *
   * @throws ConfigurationException if the setting must not be ignored
   */
  <T> T retryWithoutInvalid(Supplier<T> start) {
    while (true) {
      try {
        return start.get();
      } catch (ConfigurationException e) {
        Map<String, String> corrected =
            settings
                .flatMap(
                    all -> SpecificationDefaults.after(e, Configuration.reason(e), all, this::warn))
                .orElseThrow(() -> e);
        if (replacements.entrySet().containsAll(corrected.entrySet())) {
          throw e;
        }
        replacements.putAll(corrected);
      }
    }
  }

  void setInForce(ConfigProperties all) {
    settings = Optional.of(all);
  }

  /** The settings in force; empty if the start failed before they were known. */
  Optional<ConfigProperties> settings() {
    return settings;
  }

  Optional<String> origin(String property) {
    return Optional.ofNullable(origins.get(property));
  }

  List<Remark> remarks() {
    return List.copyOf(remarks);
  }
}
