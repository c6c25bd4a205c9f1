package io.meshspan.bench.store;

import com.sun.management.OperatingSystemMXBean;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.otlp.OtlpDecoder;
import io.meshspan.cli.load.mesh.SyntheticMesh;
import io.meshspan.store.AppendOutcome;
import io.meshspan.store.SpanStore;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import io.opentelemetry.exporter.internal.otlp.traces.TraceRequestMarshaler;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;

/**
 * Writes spans of the synthetic mesh to a store on one thread. The store's processor time is that
 * of the process, JVM included, without the time that this thread spends outside of the store.
 */
final class IngestRun implements AutoCloseable {
  private static final long START = 1_764_000_000_000_000_000L;

  private static final int BATCH_SIZE = 512;
  private static final int SAMPLED_TRACES = 20_000;

  private final SpanStore store;
  private final long nanosPerSpan;

  private final OtlpDecoder decoder = new OtlpDecoder(ReceiveLimits.standard());
  private final SyntheticMesh mesh;
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final OperatingSystemMXBean process =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private final Random random = new Random(7);
  private final List<TraceId> sampledTraces = new ArrayList<>();
  private long batches;
  private long now = START;
  private long storeCpuNanos; // on this thread
  private long storeNanos;

  private long spans;
  private long rejections;

  /** The mesh creates about a thousand spans per second of simulated time. */
  IngestRun(SpanStore store) {
    this(store, 1_000_000);
  }

  IngestRun(SpanStore store, long nanosPerSpan) {
    this.nanosPerSpan = nanosPerSpan;
    this.store = store;
    this.mesh = SyntheticMesh.seeded(42).exportingTo(new StoreExporter(), BATCH_SIZE);
  }

  /** What it took to add these spans. */
  record Cost(long spans, double cpuSeconds, double appendSeconds, long rejections) {}

  /** Adds spans until the store has this many. */
  Cost fillTo(long size) {
    long spansBefore = spans;
    long storeCpuBefore = storeCpuNanos;
    long storeBefore = storeNanos;
    long rejectionsBefore = rejections;
    long processBefore = process.getProcessCpuTime();
    long threadBefore = threads.getCurrentThreadCpuTime();
    while (spans < size) {
      now += mesh.play(now) * nanosPerSpan;
    }
    long outside =
        threads.getCurrentThreadCpuTime() - threadBefore - (storeCpuNanos - storeCpuBefore);
    return new Cost(
        spans - spansBefore,
        (process.getProcessCpuTime() - processBefore - outside) / 1e9,
        (storeNanos - storeBefore) / 1e9,
        rejections - rejectionsBefore);
  }

  /** The simulated time, in nanoseconds since 1970. */
  long now() {
    return now;
  }

  /** Random trace ids from the whole run. */
  List<TraceId> sampledTraces() {
    return sampledTraces;
  }

  private void append(List<Span> batch) {
    long cpuBefore = threads.getCurrentThreadCpuTime();
    long before = System.nanoTime();
    while (!(store.append(batch) instanceof AppendOutcome.Stored)) {
      rejections++;
    }
    storeNanos += System.nanoTime() - before;
    storeCpuNanos += threads.getCurrentThreadCpuTime() - cpuBefore;

    spans += batch.size();
    TraceId id = batch.get(0).traceId();
    batches++;
    if (sampledTraces.size() < SAMPLED_TRACES) {
      sampledTraces.add(id);
    } else if (random.nextLong(batches) < SAMPLED_TRACES) {
      sampledTraces.set(random.nextInt(SAMPLED_TRACES), id);
    }
  }

  @Override
  public void close() {
    mesh.close();
  }

  private final class StoreExporter implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> batch) {
      ByteArrayOutputStream request = new ByteArrayOutputStream();
      try {
        TraceRequestMarshaler.create(batch).writeBinaryTo(request);
        append(decoder.decode(request.toByteArray()).spans());
      } catch (IOException | RejectedMessageException e) {
        throw new IllegalStateException(e);
      }
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode flush() {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
      return CompletableResultCode.ofSuccess();
    }
  }
}
