package io.meshspan.sdk.settings;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The values that replace blank and invalid ones. Unsetting a property is not enough: OpenTelemetry
 * would then use its own default, not the value from the code or Meshspan's default.
 */
public final class Fallbacks {
  private final List<Map<String, String>> layers;
  private final Consumer<String> warning;

  /**
   * Creates the fallbacks of one SDK.
   *
   * @param layers values by property; the first valid one is used
   * @param warning receives a message for each ignored value
   */
  public Fallbacks(List<Map<String, String>> layers, Consumer<String> warning) {
    this.layers = List.copyOf(layers);
    this.warning = warning;
  }

  /**
   * Warns that a value is ignored, and says which one is used.
   *
   * @param error what is wrong, without a full stop
   * @return the replacement, by property; null unsets the property
   */
  public Map<String, String> ignore(Setting<?> setting, String value, String error) {
    Optional<String> fallback = of(setting, value);
    Optional<String> used =
        fallback.or(() -> Optional.of(setting.otherwise()).filter(it -> setting.hasStandard()));
    warn(
        error
            + ". It is ignored"
            + used.map(it -> ", and " + setting.shown(it) + " is used.").orElse("."));
    return Collections.singletonMap(setting.property(), fallback.orElse(null));
  }

  /** Warns of a value that is replaced in another way. */
  public void warn(String text) {
    warning.accept(text);
  }

  /** The value to use instead of {@code rejected}; empty for the setting's default. */
  Optional<String> of(Setting<?> setting, String rejected) {
    for (Map<String, String> layer : layers) {
      String value = setting.canonical(layer.getOrDefault(setting.property(), "").strip());
      if (!value.isEmpty()
          && !value.equals(rejected)
          && (SpecificationDefaults.isNeverIgnored(setting) || setting.error(value).isEmpty())) {
        return Optional.of(value);
      }
    }
    return Optional.empty();
  }
}
