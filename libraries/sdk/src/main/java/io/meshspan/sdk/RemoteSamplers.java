package io.meshspan.sdk;

import io.meshspan.sdk.export.TokenFile;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSamplerProvider;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * Notes the remote samplers that an SDK creates, in order to shut them down. OpenTelemetry's
 * parent-based sampler does not shut down its delegates, which would poll forever. Thread-safe.
 */
final class RemoteSamplers {
  private static final String NAME = "jaeger_remote";

  private final List<Sampler> created = new CopyOnWriteArrayList<>();
  private final Function<ConfigProperties, Optional<TokenFile>> token;

  RemoteSamplers(Function<ConfigProperties, Optional<TokenFile>> token) {
    this.token = token;
  }

  /** Returns a loader with the same components. */
  ComponentLoader watch(ComponentLoader components) {
    return new ComponentLoader() {
      @Override
      public <T> Iterable<T> load(Class<T> type) {
        return ComponentLoader.loadList(components, type).stream()
            .map(
                each ->
                    each instanceof ConfigurableSamplerProvider provider
                            && type == ConfigurableSamplerProvider.class
                            && NAME.equals(provider.getName())
                        ? type.cast(watched(provider))
                        : each)
            .toList();
      }
    };
  }

  private ConfigurableSamplerProvider watched(ConfigurableSamplerProvider provider) {
    return new ConfigurableSamplerProvider() {
      @Override
      public Sampler createSampler(ConfigProperties settings) {
        Sampler sampler =
            token
                .apply(settings)
                .flatMap(file -> RemoteSamplerWithToken.create(settings, file))
                .orElseGet(() -> provider.createSampler(settings));
        created.add(sampler);
        return sampler;
      }

      @Override
      public String getName() {
        return NAME;
      }
    };
  }

  void shutDown() {
    created.forEach(Sampler::shutdown);
  }
}
