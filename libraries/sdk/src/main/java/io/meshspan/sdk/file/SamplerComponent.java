package io.meshspan.sdk.file;

import io.meshspan.sdk.sampling.SamplerProvider;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.api.incubator.config.DeclarativeConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.internal.ComponentProvider;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.Map;

/**
 * Samplers in the configuration file, with the names of {@code OTEL_TRACES_SAMPLER}. For the
 * service loader.
 */
public abstract class SamplerComponent implements ComponentProvider {
  private final SamplerProvider provider;
  private final FileSettings settings;

  private SamplerComponent(SamplerProvider provider, FileSettings settings) {
    this.provider = provider;
    this.settings = settings;
  }

  /** {@code meshspan_ratio: {ratio: 0.1, rules: "dao.*=1"}}. */
  public static final class Ratio extends SamplerComponent {
    /** For the service loader. */
    public Ratio() {
      super(
          new SamplerProvider.Ratio(),
          new FileSettings(
              Map.of("ratio", Settings.SAMPLER_ARGUMENT, "rules", Settings.SAMPLING_RULES)));
    }
  }

  /** {@code meshspan_adaptive: {spans_per_second: 50, rules: "dao.*=1"}}. */
  public static final class Budget extends SamplerComponent {
    /** For the service loader. */
    public Budget() {
      super(
          new SamplerProvider.Budget(),
          new FileSettings(
              Map.of(
                  "spans_per_second",
                  Settings.SAMPLER_ARGUMENT,
                  "rules",
                  Settings.SAMPLING_RULES)));
    }
  }

  /** {@code meshspan_rate_limited: {traces_per_second: 5}}. */
  public static final class Limit extends SamplerComponent {
    /** For the service loader. */
    public Limit() {
      super(
          new SamplerProvider.Limit(),
          new FileSettings(Map.of("traces_per_second", Settings.SAMPLER_ARGUMENT)));
    }
  }

  @Override
  public final Class<?> getType() {
    return Sampler.class;
  }

  @Override
  public final String getName() {
    return provider.getName();
  }

  @Override
  public final Object create(DeclarativeConfigProperties properties) {
    return settings.create(DeclarativeConfigProperties.toMap(properties), provider::createSampler);
  }
}
