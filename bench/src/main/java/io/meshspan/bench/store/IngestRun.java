package io.meshspan.bench.store;

import com.sun.management.OperatingSystemMXBean;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.otlp.OtlpDecoder;
import io.meshspan.store.AppendOutcome;
import io.meshspan.store.SpanStore;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Writes spans of the synthetic mesh to a store on one thread. The store's processor time is that
 * of the process, JVM included, without the time that this thread spends outside of the store.
 */
final class IngestRun {
  private static final long START = 1_764_000_000_000_000_000L;

  private static final int SAMPLED_TRACES = 20_000;

  private final SpanStore store;

  private final OtlpDecoder decoder = new OtlpDecoder(ReceiveLimits.standard());
  private final OtlpRequests requests;
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final OperatingSystemMXBean process =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private final Random random = new Random(7);
  private final List<TraceId> sampledTraces = new ArrayList<>();
  private long batches;
  private long storeCpuNanos; // on this thread
  private long storeNanos;

  private long spans;
  private long rejections;

  /** The mesh creates about a thousand spans per second of simulated time. */
  IngestRun(SpanStore store) {
    this(store, 1_000_000);
  }

  IngestRun(SpanStore store, long nanosPerSpan) {
    this.store = store;
    this.requests = new OtlpRequests(START, nanosPerSpan);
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
      append(decode(decoder, requests.next()));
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
    return requests.now();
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

  static List<Span> decode(OtlpDecoder decoder, OtlpRequests.Request request) {
    try {
      return decoder.decode(request.body).spans();
    } catch (RejectedMessageException e) {
      throw new IllegalStateException(e);
    }
  }
}
