package io.meshspan.sdk.file;

import io.meshspan.sdk.settings.Catalogue;
import io.meshspan.sdk.settings.Environment;
import io.meshspan.sdk.settings.Setting;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@code MESHSPAN_*} settings that hold beside a configuration file. Adding a file must not
 * send what these keep private. Immutable.
 */
public final class ProcessSettings {
  private static final List<Setting<?>> SETTINGS =
      Catalogue.topics().stream()
          .<Setting<?>>flatMap(topic -> topic.settings().stream())
          .filter(setting -> setting.property().startsWith("meshspan."))
          .toList();

  private final Map<String, String> values = new HashMap<>();

  /** System properties override variables, and those override the settings from the code. */
  public ProcessSettings(Map<String, String> code) {
    for (Environment source : List.of(Environment.ofCode(code), Environment.ofThisProcess())) {
      for (Setting<?> setting : SETTINGS) {
        source.value(setting).ifPresent(value -> values.put(setting.property(), value));
      }
    }
  }

  /** The settings alone. */
  public ConfigProperties properties() {
    return DefaultConfigProperties.createFromMap(values);
  }

  /**
   * With the settings of a processor: its list to redact adds to this one, and the rest overrides.
   */
  ConfigProperties with(ConfigProperties processor) {
    Map<String, String> all = new HashMap<>(values);
    if (Settings.REDACTION_KEY.isGiven(processor)
        || Settings.REDACTION_KEY_FILE.isGiven(processor)) {
      all.remove(Settings.REDACTION_KEY.property());
      all.remove(Settings.REDACTION_KEY_FILE.property());
    }
    if (Settings.REDACTED.isGiven(processor)) {
      all.remove(Settings.REDACTION.property(), "keep");
    }
    for (Setting<?> setting : SETTINGS) {
      if (setting.isGiven(processor)) {
        boolean isList = setting.equals(Settings.REDACTED);
        all.merge(
            setting.property(),
            processor.getString(setting.property(), ""),
            (ours, its) -> isList ? ours + "," + its : its);
      }
    }
    return DefaultConfigProperties.createFromMap(all);
  }
}
