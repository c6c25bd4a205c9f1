package io.meshspan.demo.load;

import io.meshspan.demo.load.mesh.Histogram;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;

/** Measures the time until a batch is acknowledged. */
final class TimedExporter implements SpanExporter {
  private final SpanExporter exporter;
  private final Histogram times;

  /**
   * Wraps an exporter.
   *
   * @param times shared by several exporters, which synchronize on it
   */
  TimedExporter(SpanExporter exporter, Histogram times) {
    this.exporter = exporter;
    this.times = times;
  }

  @Override
  public CompletableResultCode export(Collection<SpanData> spans) {
    long start = System.nanoTime();
    CompletableResultCode result = exporter.export(spans);
    return result.whenComplete(
        () -> {
          if (result.isSuccess()) {
            synchronized (times) {
              times.record(System.nanoTime() - start);
            }
          }
        });
  }

  @Override
  public CompletableResultCode flush() {
    return exporter.flush();
  }

  @Override
  public CompletableResultCode shutdown() {
    return exporter.shutdown();
  }
}
