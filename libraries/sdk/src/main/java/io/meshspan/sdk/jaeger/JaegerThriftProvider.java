package io.meshspan.sdk.jaeger;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSpanExporterProvider;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.net.URI;
import java.util.Base64;
import java.util.Optional;

/**
 * {@code OTEL_TRACES_EXPORTER=jaeger-thrift}: binary Thrift over HTTP, to {@code
 * OTEL_EXPORTER_JAEGER_ENDPOINT}, with the credentials in {@code JAEGER_USER} and {@code
 * JAEGER_PASSWORD} or in {@code JAEGER_AUTH_TOKEN}.
 */
public final class JaegerThriftProvider implements ConfigurableSpanExporterProvider {
  @Override
  public String getName() {
    return "jaeger-thrift";
  }

  @Override
  public SpanExporter createExporter(ConfigProperties settings) {
    return new JaegerHttpExporter(
        URI.create(Settings.JAEGER_ENDPOINT.of(settings)),
        Settings.JAEGER_TIMEOUT.of(settings),
        authorization(settings));
  }

  /** Basic authentication takes precedence over a token, as in Jaeger's clients. */
  private static Optional<String> authorization(ConfigProperties settings) {
    Optional<String> password = Settings.JAEGER_PASSWORD.given(settings);
    return Settings.JAEGER_USER
        .given(settings)
        .filter(name -> password.isPresent())
        .map(name -> (name + ":" + password.get()).getBytes(UTF_8))
        .map(credentials -> "Basic " + Base64.getEncoder().encodeToString(credentials))
        .or(() -> Settings.JAEGER_TOKEN.given(settings).map(token -> "Bearer " + token));
  }
}
