package io.meshspan.sdk.file;

import io.meshspan.sdk.settings.Setting;
import io.opentelemetry.api.incubator.config.DeclarativeConfigException;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Maps the keys of a component in the configuration file to the equivalent settings. */
record FileSettings(Map<String, Setting<?>> keys) {
  FileSettings {
    keys = Map.copyOf(keys);
  }

  /** Creates a component. Error messages use the keys of the file. */
  <T> T create(Map<String, Object> values, Function<ConfigProperties, T> component) {
    Map<String, String> properties = new HashMap<>();
    values.forEach(
        (key, value) -> {
          String property = setting(key).property();
          if (value != null) { // a reference to a variable that is not set
            properties.put(property, text(value));
          }
        });
    try {
      return component.apply(DefaultConfigProperties.createFromMap(properties));
    } catch (ConfigurationException e) {
      throw new DeclarativeConfigException(withFileKeys(String.valueOf(e.getMessage())), e);
    }
  }

  private Setting<?> setting(String key) {
    Setting<?> setting = keys.get(key);
    if (setting == null) {
      throw new DeclarativeConfigException(
          key + " is unknown here; use one of " + keys.keySet().stream().sorted().toList());
    }
    return setting;
  }

  private static String text(Object value) {
    return value instanceof List<?> list
        ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
        : String.valueOf(value);
  }

  private String withFileKeys(String message) {
    String result = message;
    for (Map.Entry<String, Setting<?>> each : keys.entrySet()) {
      result = result.replaceAll("\\b" + each.getValue().variable() + "\\b", each.getKey());
    }
    return result;
  }
}
