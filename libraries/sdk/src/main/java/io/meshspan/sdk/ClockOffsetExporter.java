package io.meshspan.sdk;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.DelegatingSpanData;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/** Adds an offset to the start, end and event timestamps of exported spans. */
final class ClockOffsetExporter implements SpanExporter {
  private final SpanExporter exporter;
  private final Supplier<Duration> offset;

  ClockOffsetExporter(SpanExporter exporter, Supplier<Duration> offset) {
    this.exporter = exporter;
    this.offset = offset;
  }

  @Override
  public CompletableResultCode export(Collection<SpanData> spans) {
    long nanos = offset.get().toNanos();
    return exporter.export(
        nanos == 0
            ? spans
            : spans.stream().<SpanData>map(span -> new ShiftedSpan(span, nanos)).toList());
  }

  private static final class ShiftedSpan extends DelegatingSpanData {
    private final long nanos;

    private ShiftedSpan(SpanData span, long nanos) {
      super(span);
      this.nanos = nanos;
    }

    @Override
    public long getStartEpochNanos() {
      return super.getStartEpochNanos() + nanos;
    }

    @Override
    public long getEndEpochNanos() {
      return super.getEndEpochNanos() + nanos;
    }

    @Override
    public List<EventData> getEvents() {
      return super.getEvents().stream()
          .map(
              event ->
                  EventData.create(
                      event.getEpochNanos() + nanos,
                      event.getName(),
                      event.getAttributes(),
                      event.getTotalAttributeCount()))
          .toList();
    }
  }

  @Override
  public CompletableResultCode flush() {
    return exporter.flush();
  }

  @Override
  public CompletableResultCode shutdown() {
    return exporter.shutdown();
  }

  @Override
  public String toString() {
    return exporter.toString();
  }
}
