package io.meshspan.api.core;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleCounter;
import io.opentelemetry.api.metrics.DoubleGauge;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.DoubleHistogramBuilder;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The tracer and metric instruments of one OpenTelemetry. Instruments are created on first use. */
final class Instruments {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final Class<?> NOT_RECORDING = Span.getInvalid().getClass();

  /** Whether this version's tracers and instruments have {@code isEnabled}. */
  private static final boolean HAS_IS_ENABLED =
      Stream.of(Tracer.class.getMethods()).anyMatch(method -> method.getName().equals("isEnabled"));

  private final OpenTelemetry source;
  private final boolean isNoop;
  private final Tracer tracer;
  private final DirectTracer directTracer; // null if not supported
  private final Meter meter;
  private final DoubleHistogram duration;
  private final Map<MetricType, Recorder> recorders = new ConcurrentHashMap<>();

  /**
   * Creates the instruments.
   *
   * @param source the configured OpenTelemetry
   * @param openTelemetry the one to use: the same, or a no-op if the configured one fails
   */
  Instruments(OpenTelemetry source, OpenTelemetry openTelemetry) {
    this.source = source;
    isNoop = openTelemetry.getTracerProvider() == OpenTelemetry.noop().getTracerProvider();
    tracer = openTelemetry.getTracer(Telemetry.SCOPE);
    directTracer = tracer instanceof DirectTracer direct ? direct : null;
    meter = openTelemetry.getMeter(Telemetry.SCOPE);
    duration =
        meter
            .histogramBuilder("meshspan.operation.duration")
            .setUnit("s")
            .setDescription("Duration of operations, whether sampled or not.")
            // From tens of microseconds (an EVM call, a merge) to a minute (a training round).
            .setExplicitBucketBoundariesAdvice(
                List.of(
                    0.00005, 0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1,
                    0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0, 60.0))
            .build();
  }

  // By identity, since other implementations may define equality.
  @SuppressWarnings("ReferenceEquality")
  boolean isOf(OpenTelemetry openTelemetry) {
    return source == openTelemetry;
  }

  boolean isEnabled() {
    return HAS_IS_ENABLED ? tracer.isEnabled() || duration.isEnabled() : !isNoop;
  }

  /** Whether durations are recorded; otherwise no clock is read. */
  boolean isDurationMeasured() {
    return !HAS_IS_ENABLED || duration.isEnabled();
  }

  Tracer tracer() {
    return tracer;
  }

  /** The tracer, or null if it does not support direct starts. */
  DirectTracer directTracer() {
    return directTracer;
  }

  /**
   * Whether a new span is recording. OpenTelemetry's SDK takes a lock to answer this, so a sampled
   * span is assumed to be.
   */
  boolean isRecording(Span started) {
    return (directTracer == null
            && started.getClass() != NOT_RECORDING
            && started.getSpanContext().isSampled())
        || started.isRecording();
  }

  /** Needs the span's own context, so that exemplars refer to its trace. */
  void recordDuration(long nanos, Attributes labels, Context context) {
    duration.record(nanos / NANOS_PER_SECOND, labels, context);
  }

  void record(MetricType metric, double value, Attributes labels, Context context) {
    Recorder recorder = recorders.get(metric);
    if (recorder == null) {
      recorder = recorders.computeIfAbsent(metric, this::recorder);
    }
    recorder.record(value, labels, context);
  }

  private Recorder recorder(MetricType metric) {
    return switch (metric.instrument()) {
      case GAUGE -> {
        DoubleGauge gauge =
            meter
                .gaugeBuilder(metric.name())
                .setUnit(metric.unit())
                .setDescription(metric.brief())
                .build();
        yield gauge::set;
      }
      case COUNTER -> {
        DoubleCounter counter =
            meter
                .counterBuilder(metric.name())
                .ofDoubles()
                .setUnit(metric.unit())
                .setDescription(metric.brief())
                .build();
        yield counter::add;
      }
      case HISTOGRAM -> {
        DoubleHistogramBuilder builder =
            meter
                .histogramBuilder(metric.name())
                .setUnit(metric.unit())
                .setDescription(metric.brief());
        if (!metric.buckets().isEmpty()) {
          builder.setExplicitBucketBoundariesAdvice(metric.buckets());
        }
        DoubleHistogram histogram = builder.build();
        yield histogram::record;
      }
    };
  }

  private interface Recorder {
    void record(double value, Attributes labels, Context context);
  }
}
