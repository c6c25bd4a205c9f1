package io.meshspan.sdk;

import io.meshspan.sdk.export.TokenFile;
import io.meshspan.sdk.settings.OtlpConnection;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.extension.trace.jaeger.sampler.JaegerRemoteSampler;
import io.opentelemetry.sdk.extension.trace.jaeger.sampler.JaegerRemoteSamplerBuilder;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Logger;

/** Creates OpenTelemetry's remote sampler with the backend's token, for which it has no setting. */
final class RemoteSamplerWithToken {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");

  private RemoteSamplerWithToken() {}

  /** Empty, with a line in the log, if the token must not or cannot be sent. */
  static Optional<Sampler> create(ConfigProperties settings, TokenFile token) {
    Map<String, String> argument = Settings.WHOM_TO_ASK.given(settings).orElse(Map.of());
    String endpoint = argument.getOrDefault("endpoint", "");
    OtlpConnection backend = OtlpConnection.ofTraces(settings);
    try {
      if (!backend.isOnSameHost(endpoint)) {
        LOGGER.info(
            "The remote sampler sends no token: the endpoint in OTEL_TRACES_SAMPLER_ARG is not on"
                + " the host that receives the spans, or lacks its TLS.");
        return Optional.empty();
      }
      JaegerRemoteSamplerBuilder sampler = builder(settings, argument).setEndpoint(endpoint);
      Optional<String> trusted = backend.trustedCertificates();
      if (trusted.isPresent()) {
        sampler.setTrustedCertificates(Files.readAllBytes(Path.of(trusted.get())));
      }
      setHeaders(sampler, token::headers);
      return Optional.of(sampler.build());
    } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
      LOGGER.warning("The remote sampler sends no token: " + e + ".");
      return Optional.empty();
    }
  }

  private static JaegerRemoteSamplerBuilder builder(
      ConfigProperties settings, Map<String, String> argument) {
    JaegerRemoteSamplerBuilder sampler = JaegerRemoteSampler.builder();
    Map<String, String> resource = Settings.RESOURCE_ATTRIBUTES.given(settings).orElse(Map.of());
    sampler.setServiceName(
        Settings.SERVICE_NAME
            .given(settings)
            .orElse(resource.getOrDefault(CodeResource.SERVICE_NAME, "")));
    String interval = argument.get("pollingIntervalMs");
    if (interval != null) {
      sampler.setPollingInterval(Duration.ofMillis(Long.parseLong(interval)));
    }
    String rate = argument.get("initialSamplingRate");
    if (rate != null) {
      sampler.setInitialSampler(
          Sampler.parentBased(Sampler.traceIdRatioBased(Double.parseDouble(rate))));
    }
    return sampler;
  }

  /** The builder has no public setter, and listing its methods would need gRPC's classes. */
  private static void setHeaders(
      JaegerRemoteSamplerBuilder sampler, Supplier<Map<String, String>> headers)
      throws ReflectiveOperationException {
    Field field = JaegerRemoteSamplerBuilder.class.getDeclaredField("headerSupplier");
    field.setAccessible(true);
    field.set(sampler, headers);
  }
}
