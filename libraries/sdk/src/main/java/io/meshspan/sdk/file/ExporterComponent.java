package io.meshspan.sdk.file;

import io.meshspan.sdk.jaeger.JaegerAgentProvider;
import io.meshspan.sdk.jaeger.JaegerThriftProvider;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.api.incubator.config.DeclarativeConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.internal.ComponentProvider;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSpanExporterProvider;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Map;

/** Exporters for Jaeger's protocols in the configuration file. For the service loader. */
public abstract class ExporterComponent implements ComponentProvider {
  private final ConfigurableSpanExporterProvider provider;
  private final FileSettings settings;

  private ExporterComponent(ConfigurableSpanExporterProvider provider, FileSettings settings) {
    this.provider = provider;
    this.settings = settings;
  }

  /** {@code jaeger_thrift: {endpoint: "http://localhost:14268/api/traces", timeout: 10000}}. */
  public static final class Thrift extends ExporterComponent {
    /** For the service loader. */
    public Thrift() {
      super(
          new JaegerThriftProvider(),
          new FileSettings(
              Map.of("endpoint", Settings.JAEGER_ENDPOINT, "timeout", Settings.JAEGER_TIMEOUT)));
    }
  }

  /** {@code jaeger_agent: {host: localhost, port: 6831}}. */
  public static final class Agent extends ExporterComponent {
    /** For the service loader. */
    public Agent() {
      super(
          new JaegerAgentProvider(),
          new FileSettings(
              Map.of("host", Settings.JAEGER_AGENT_HOST, "port", Settings.JAEGER_AGENT_PORT)));
    }
  }

  @Override
  public final Class<?> getType() {
    return SpanExporter.class;
  }

  @Override
  public final String getName() {
    return provider.getName().replace('-', '_');
  }

  @Override
  public final Object create(DeclarativeConfigProperties properties) {
    return settings.create(DeclarativeConfigProperties.toMap(properties), provider::createExporter);
  }
}
