package io.meshspan.sdk.jaeger;

import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSpanExporterProvider;
import io.opentelemetry.sdk.trace.export.SpanExporter;

/**
 * {@code OTEL_TRACES_EXPORTER=jaeger-agent}: compact Thrift over UDP, to {@code
 * OTEL_EXPORTER_JAEGER_AGENT_HOST} and {@code OTEL_EXPORTER_JAEGER_AGENT_PORT}.
 */
public final class JaegerAgentProvider implements ConfigurableSpanExporterProvider {
  @Override
  public String getName() {
    return "jaeger-agent";
  }

  @Override
  public SpanExporter createExporter(ConfigProperties settings) {
    return new JaegerUdpExporter(
        Settings.JAEGER_AGENT_HOST.of(settings), Settings.JAEGER_AGENT_PORT.of(settings));
  }
}
