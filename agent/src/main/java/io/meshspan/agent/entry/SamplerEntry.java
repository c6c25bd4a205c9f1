package io.meshspan.agent.entry;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSamplerProvider;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.Optional;

/**
 * Entry point for one of Meshspan's samplers. Its name is registered on every JVM, because the
 * agent does not start with an unknown {@code OTEL_TRACES_SAMPLER}.
 */
public abstract class SamplerEntry implements ConfigurableSamplerProvider {
  private final String name;
  private final Optional<ConfigurableSamplerProvider> provider;

  private SamplerEntry(String name, String className) {
    this.name = name;
    this.provider = Delegates.create(ConfigurableSamplerProvider.class, className);
  }

  /** Entry point for {@code meshspan_ratio}. */
  public static final class Ratio extends SamplerEntry {
    /** For the service loader. */
    public Ratio() {
      super("meshspan_ratio", "io.meshspan.sdk.sampling.SamplerProvider$Ratio");
    }
  }

  /** Entry point for {@code meshspan_adaptive}. */
  public static final class Adaptive extends SamplerEntry {
    /** For the service loader. */
    public Adaptive() {
      super("meshspan_adaptive", "io.meshspan.sdk.sampling.SamplerProvider$Budget");
    }
  }

  /** Entry point for {@code meshspan_rate_limited}. */
  public static final class RateLimited extends SamplerEntry {
    /** For the service loader. */
    public RateLimited() {
      super("meshspan_rate_limited", "io.meshspan.sdk.sampling.SamplerProvider$Limit");
    }
  }

  @Override
  public final String getName() {
    return name;
  }

  @Override
  public final Sampler createSampler(ConfigProperties settings) {
    if (provider.isPresent()) {
      return provider.get().createSampler(settings);
    }
    // The agent's default keeps every trace, which could be far more than the operator allowed.
    Delegates.LOGGER.warning(
        "The sampler "
            + name
            + " needs a newer Java, so only traces that a caller sampled are recorded."
            + " Set OTEL_TRACES_SAMPLER to one of OpenTelemetry's samplers.");
    return Sampler.parentBased(Sampler.alwaysOff());
  }
}
