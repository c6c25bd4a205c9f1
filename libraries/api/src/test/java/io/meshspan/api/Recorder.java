package io.meshspan.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An OpenTelemetry SDK with an in-memory exporter, and a Meshspan that uses it. A module's tests
 * can provide another span engine as {@link Engine}.
 */
public final class Recorder implements AutoCloseable {
  /** A span engine that replaces OpenTelemetry's SDK, loaded as a service. */
  @FunctionalInterface
  public interface Engine {
    /**
     * Creates a provider with the sampler of another one, which passes its spans to this processor.
     */
    TracerProvider over(SdkTracerProvider provider, SpanProcessor processor);
  }

  private final InMemorySpanExporter spans = InMemorySpanExporter.create();
  private final InMemoryMetricReader metrics = InMemoryMetricReader.create();
  private final OpenTelemetrySdk sdk;
  private final Meshspan meshspan;

  private Recorder(Sampler sampler) {
    SpanProcessor processor = SimpleSpanProcessor.create(spans);
    SdkTracerProvider provider =
        SdkTracerProvider.builder().setSampler(sampler).addSpanProcessor(processor).build();
    sdk =
        OpenTelemetrySdk.builder()
            .setTracerProvider(provider)
            .setMeterProvider(SdkMeterProvider.builder().registerMetricReader(metrics).build())
            .build();
    meshspan =
        Meshspan.of(
            ServiceLoader.load(Engine.class)
                .findFirst()
                .map(engine -> with(engine.over(provider, processor)))
                .orElse(sdk));
  }

  private OpenTelemetry with(TracerProvider tracers) {
    return new OpenTelemetry() {
      @Override
      public TracerProvider getTracerProvider() {
        return tracers;
      }

      @Override
      public MeterProvider getMeterProvider() {
        return sdk.getMeterProvider();
      }

      @Override
      public ContextPropagators getPropagators() {
        return sdk.getPropagators();
      }
    };
  }

  /** Samples every span. */
  public static Recorder recordingAll() {
    return new Recorder(Sampler.alwaysOn());
  }

  /** Samples no span. */
  public static Recorder recordingNone() {
    return new Recorder(Sampler.alwaysOff());
  }

  public Meshspan meshspan() {
    return meshspan;
  }

  public OpenTelemetrySdk sdk() {
    return sdk;
  }

  /** The ended spans, in order. */
  public List<SpanData> spans() {
    return spans.getFinishedSpanItems();
  }

  /** The only span that has ended. */
  public SpanData onlySpan() {
    assertThat(spans()).hasSize(1);
    return spans().get(0);
  }

  /** The ended span with this name. */
  public SpanData span(String name) {
    List<SpanData> named = spans().stream().filter(s -> s.getName().equals(name)).toList();
    assertThat(named).as(name).hasSize(1);
    return named.get(0);
  }

  /** The current metrics by name. */
  public Map<String, MetricData> metrics() {
    return metrics.collectAllMetrics().stream()
        .collect(Collectors.toMap(MetricData::getName, Function.identity()));
  }

  @Override
  public void close() {
    sdk.close();
  }
}
