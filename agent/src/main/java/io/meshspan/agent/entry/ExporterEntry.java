package io.meshspan.agent.entry;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.traces.ConfigurableSpanExporterProvider;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Optional;

/**
 * Entry point for one of Meshspan's exporters. Its name is registered on every JVM, because the
 * agent does not start with an unknown name in {@code OTEL_TRACES_EXPORTER}.
 */
public abstract class ExporterEntry implements ConfigurableSpanExporterProvider {
  private final String name;
  private final Optional<ConfigurableSpanExporterProvider> provider;

  private ExporterEntry(String name, String className) {
    this.name = name;
    this.provider = Delegates.create(ConfigurableSpanExporterProvider.class, className);
  }

  /** Entry point for {@code jaeger-agent}. */
  public static final class JaegerAgent extends ExporterEntry {
    /** For the service loader. */
    public JaegerAgent() {
      super("jaeger-agent", "io.meshspan.sdk.jaeger.JaegerAgentProvider");
    }
  }

  /** Entry point for {@code jaeger-thrift}. */
  public static final class JaegerThrift extends ExporterEntry {
    /** For the service loader. */
    public JaegerThrift() {
      super("jaeger-thrift", "io.meshspan.sdk.jaeger.JaegerThriftProvider");
    }
  }

  @Override
  public final String getName() {
    return name;
  }

  @Override
  public final SpanExporter createExporter(ConfigProperties settings) {
    if (provider.isPresent()) {
      return provider.get().createExporter(settings);
    }
    Delegates.LOGGER.warning(
        "The exporter "
            + name
            + " needs a newer Java and sends nothing."
            + " Set OTEL_TRACES_EXPORTER to one of OpenTelemetry's exporters.");
    return SpanExporter.composite();
  }
}
