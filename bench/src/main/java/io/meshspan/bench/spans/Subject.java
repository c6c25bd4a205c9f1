package io.meshspan.bench.spans;

import io.meshspan.sdk.FlushResult;
import io.meshspan.sdk.MeshspanSdk;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * An SDK as users start it, except that its exporter sends nothing.
 *
 * @param flush waits until all ended spans are exported; throws if they are not
 */
record Subject(OpenTelemetry openTelemetry, Runnable flush) {
  /** The default of {@code MeshspanSdk}, in spans. */
  static final int QUEUE_SIZE = 16_384;

  private static final Duration FLUSH_LIMIT = Duration.ofMinutes(1);
  private static final Duration EXPORT_TIMEOUT = Duration.ofDays(1);

  /**
   * Starts {@code MeshspanSdk}.
   *
   * @param settings those that differ from the defaults
   */
  static Subject meshspan(BenchExporter.Mode exporter, Map<String, String> settings) {
    MeshspanSdk sdk =
        MeshspanSdk.builder()
            .asGlobal(false)
            .atExit(MeshspanSdk.AtExit.NOTHING)
            .settings(exporter.settings())
            .settings(settings)
            .start();
    if (!sdk.isTracing()) {
      throw new IllegalStateException("the SDK did not start: " + sdk.status());
    }
    return new Subject(
        sdk.openTelemetry(),
        () -> {
          FlushResult result = sdk.flush(FLUSH_LIMIT);
          if (!result.isComplete()) {
            throw new IllegalStateException("not all spans were exported: " + result);
          }
        });
  }

  /**
   * Starts OpenTelemetry's SDK with its batch processor.
   *
   * @param root the sampler of spans without a parent
   */
  static Subject openTelemetry(
      BenchExporter.Mode exporter, int queueSize, Sampler root, boolean hasMetrics) {
    SdkTracerProvider tracers =
        SdkTracerProvider.builder()
            .setSampler(Sampler.parentBased(root))
            .addSpanProcessor(
                BatchSpanProcessor.builder(new BenchExporter(exporter))
                    .setMaxQueueSize(queueSize)
                    .setExporterTimeout(EXPORT_TIMEOUT)
                    .build())
            .build();
    var sdk = OpenTelemetrySdk.builder().setTracerProvider(tracers);
    if (hasMetrics) {
      sdk.setMeterProvider(
          SdkMeterProvider.builder().registerMetricReader(new IdleMetricReader()).build());
    }
    return new Subject(
        sdk.build(),
        () -> {
          if (!tracers.forceFlush().join(FLUSH_LIMIT.toSeconds(), TimeUnit.SECONDS).isSuccess()) {
            throw new IllegalStateException("not all spans were exported");
          }
        });
  }
}
