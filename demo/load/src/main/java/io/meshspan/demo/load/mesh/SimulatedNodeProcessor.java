package io.meshspan.demo.load.mesh;

import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.ArrayList;
import java.util.List;

/** Exports the spans of a node in batches, synchronously, so that runs are reproducible. */
final class SimulatedNodeProcessor implements SpanProcessor {
  private final SpanExporter exporter;
  private final int size;
  private List<SpanData> batch = new ArrayList<>();

  SimulatedNodeProcessor(SpanExporter exporter, int size) {
    this.exporter = exporter;
    this.size = size;
  }

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {}

  @Override
  public boolean isStartRequired() {
    return false;
  }

  @Override
  public void onEnd(ReadableSpan span) {
    batch.add(span.toSpanData());
    if (batch.size() == size) {
      export();
    }
  }

  @Override
  public boolean isEndRequired() {
    return true;
  }

  @Override
  public CompletableResultCode forceFlush() {
    if (!batch.isEmpty()) {
      export();
    }
    return exporter.flush();
  }

  private void export() {
    exporter.export(batch);
    batch = new ArrayList<>(size);
  }
}
