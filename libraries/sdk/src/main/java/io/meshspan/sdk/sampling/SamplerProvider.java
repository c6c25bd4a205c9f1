package io.meshspan.sdk.sampling;

import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSamplerProvider;
import io.opentelemetry.sdk.trace.samplers.Sampler;

/**
 * Registers Meshspan's samplers for {@code OTEL_TRACES_SAMPLER}. Each takes {@code
 * OTEL_TRACES_SAMPLER_ARG}. For the service loader.
 */
public abstract class SamplerProvider implements ConfigurableSamplerProvider {
  private final String name;

  private SamplerProvider(String name) {
    this.name = name;
  }

  /** {@code meshspan_ratio}: keeps a ratio of all traces, 0 to 1; by default 1. */
  public static final class Ratio extends SamplerProvider {
    /** For the service loader. */
    public Ratio() {
      super("meshspan_ratio");
    }

    @Override
    Sampler create(ConfigProperties settings) {
      return withRules(new FixedProbabilityPolicy(Settings.SHARE_OF_TRACES.of(settings)), settings);
    }
  }

  /** {@code meshspan_adaptive}: keeps a number of spans per second; by default 100. */
  public static final class Budget extends SamplerProvider {
    /** For the service loader. */
    public Budget() {
      super("meshspan_adaptive");
    }

    @Override
    Sampler create(ConfigProperties settings) {
      return withRules(
          new AdaptivePolicy(Settings.SPANS_A_SECOND.of(settings), System::nanoTime), settings);
    }
  }

  /** {@code meshspan_rate_limited}: keeps a maximum number of traces per second; by default 10. */
  public static final class Limit extends SamplerProvider {
    /** For the service loader. */
    public Limit() {
      super("meshspan_rate_limited");
    }

    @Override
    Sampler create(ConfigProperties settings) {
      double limit = Settings.TRACES_A_SECOND.of(settings);
      if (Settings.SAMPLING_RULES.isGiven(settings)) {
        throw new ConfigurationException(
            Settings.SAMPLING_RULES
                + " requires meshspan_ratio or meshspan_adaptive, got "
                + getName());
      }
      return new RateLimitedSampler(limit, System::nanoTime);
    }
  }

  @Override
  public final String getName() {
    return name;
  }

  @Override
  public final Sampler createSampler(ConfigProperties settings) {
    return create(settings);
  }

  abstract Sampler create(ConfigProperties settings);

  static Sampler withRules(SamplingPolicy policy, ConfigProperties settings) {
    try {
      return new ConsistentSampler(
          RulePolicy.parse(Settings.SAMPLING_RULES.given(settings).orElse(""), policy));
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(Settings.SAMPLING_RULES + ": " + e.getMessage(), e);
    }
  }
}
