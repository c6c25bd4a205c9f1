package io.meshspan.agent.entry;

import io.opentelemetry.api.incubator.config.DeclarativeConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.internal.ComponentProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.Optional;

/**
 * Entry point for one of Meshspan's components in a configuration file. Its name is registered on
 * every JVM, because the agent does not start with an unknown one.
 */
public abstract class ComponentEntry implements ComponentProvider {
  private final String name;
  private final Class<?> type;
  private final String className;

  private ComponentEntry(String name, Class<?> type, String className) {
    this.name = name;
    this.type = type;
    this.className = "io.meshspan.sdk.file." + className;
  }

  /** Entry point for {@code meshspan}. */
  public static final class Processor extends ComponentEntry {
    /** For the service loader. */
    public Processor() {
      super("meshspan", SpanProcessor.class, "ProcessorComponent");
    }
  }

  /** Entry point for {@code jaeger_thrift}. */
  public static final class JaegerThrift extends ComponentEntry {
    /** For the service loader. */
    public JaegerThrift() {
      super("jaeger_thrift", SpanExporter.class, "ExporterComponent$Thrift");
    }
  }

  /** Entry point for {@code jaeger_agent}. */
  public static final class JaegerAgent extends ComponentEntry {
    /** For the service loader. */
    public JaegerAgent() {
      super("jaeger_agent", SpanExporter.class, "ExporterComponent$Agent");
    }
  }

  /** Entry point for {@code meshspan_ratio}. */
  public static final class Ratio extends ComponentEntry {
    /** For the service loader. */
    public Ratio() {
      super("meshspan_ratio", Sampler.class, "SamplerComponent$Ratio");
    }
  }

  /** Entry point for {@code meshspan_adaptive}. */
  public static final class Adaptive extends ComponentEntry {
    /** For the service loader. */
    public Adaptive() {
      super("meshspan_adaptive", Sampler.class, "SamplerComponent$Budget");
    }
  }

  /** Entry point for {@code meshspan_rate_limited}. */
  public static final class RateLimited extends ComponentEntry {
    /** For the service loader. */
    public RateLimited() {
      super("meshspan_rate_limited", Sampler.class, "SamplerComponent$Limit");
    }
  }

  @Override
  public final Class<?> getType() {
    return type;
  }

  @Override
  public final String getName() {
    return name;
  }

  @Override
  public final Object create(DeclarativeConfigProperties properties) {
    Optional<ComponentProvider> provider = Delegates.create(ComponentProvider.class, className);
    if (provider.isPresent()) {
      return provider.get().create(properties);
    }
    Delegates.LOGGER.warning(
        "The component "
            + name
            + " needs a newer Java, so spans are missing."
            + " Replace it in the configuration file by one of OpenTelemetry's.");
    if (type == Sampler.class) {
      return Sampler.parentBased(Sampler.alwaysOff());
    }
    return type == SpanExporter.class ? SpanExporter.composite() : SpanProcessor.composite();
  }
}
