package io.meshspan.sdk;

import io.meshspan.sdk.sampling.SamplerProvider;
import io.meshspan.sdk.settings.Fallbacks;
import io.meshspan.sdk.settings.Setting;
import io.meshspan.sdk.settings.Settings;
import io.meshspan.sdk.tail.TailSampling;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Ignores invalid values that their format alone does not show: those that depend on another
 * setting, and rules that only their component can parse.
 */
final class DependentSettings {
  private static final Map<String, Setting<?>> ARGUMENT_BY_SAMPLER =
      Map.of(
          "traceidratio", Settings.SHARE_OF_TRACES,
          "parentbased_traceidratio", Settings.SHARE_OF_TRACES,
          "meshspan_ratio", Settings.SHARE_OF_TRACES,
          "meshspan_adaptive", Settings.SPANS_A_SECOND,
          "meshspan_rate_limited", Settings.TRACES_A_SECOND,
          "jaeger_remote", Settings.WHOM_TO_ASK,
          "parentbased_jaeger_remote", Settings.WHOM_TO_ASK);

  private final ConfigProperties settings;
  private final Fallbacks fallbacks;
  private final Map<String, String> corrected = new HashMap<>();

  private DependentSettings(ConfigProperties settings, Fallbacks fallbacks) {
    this.settings = settings;
    this.fallbacks = fallbacks;
  }

  /** The values to replace, by property; null unsets a property. */
  static Map<String, String> corrected(ConfigProperties settings, Fallbacks fallbacks) {
    DependentSettings all = new DependentSettings(settings, fallbacks);
    Setting<?> argument = ARGUMENT_BY_SAMPLER.get(Settings.SAMPLER.of(settings));
    if (argument != null) {
      all.check(argument, argument::given);
    }
    all.check(Settings.SAMPLING_RULES, rules -> new SamplerProvider.Ratio().createSampler(rules));
    all.check(Settings.TAIL_KEEP, TailSampling::check);
    all.limitBatchSize();
    return all.corrected;
  }

  /** Passes only this setting to the check, which throws if it is invalid. */
  private void check(Setting<?> setting, Consumer<ConfigProperties> check) {
    String value = settings.getString(setting.property());
    if (value == null) {
      return;
    }
    try {
      check.accept(DefaultConfigProperties.createFromMap(Map.of(setting.property(), value)));
    } catch (ConfigurationException e) {
      corrected.putAll(fallbacks.ignore(setting, value, Configuration.reason(e)));
    }
  }

  private void limitBatchSize() {
    int queueSize = Settings.QUEUE_SIZE.of(settings);
    int batchSize = Settings.BATCH_SIZE.given(settings).orElse(0);
    if (batchSize > queueSize) {
      fallbacks.warn(
          String.format(
              "%s: must be at most %s, got %s. It is ignored, and %s is used.",
              Settings.BATCH_SIZE, Settings.QUEUE_SIZE, batchSize, queueSize));
      corrected.put(Settings.BATCH_SIZE.property(), Integer.toString(queueSize));
    }
  }
}
