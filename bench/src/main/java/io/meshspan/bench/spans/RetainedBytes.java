package io.meshspan.bench.spans;

import io.meshspan.api.Meshspan;
import io.meshspan.bench.spans.BenchExporter.Mode;
import io.meshspan.bench.spans.SpanBenchmarks.Log;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryType;
import java.util.Arrays;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The bytes of the heap that spans hold while no backend responds.
 *
 * @param waitingSpan of an ended span in the exporter's queue
 * @param openTrace of five open spans, each below the last
 */
record RetainedBytes(double waitingSpan, double openTrace) {
  private static final int SPANS_OF_A_TRACE = 5;

  /** A queue of this many times the waiting spans holds more than twice all that are created. */
  private static final int QUEUE_FACTOR = 5;

  /** Averages over this many waiting spans. */
  static RetainedBytes ofMeshspan(int spans) {
    var neverDropping =
        Map.of(
            "otel.bsp.max.queue.size", "" + QUEUE_FACTOR * spans, "otel.bsp.export.timeout", "0");
    Meshspan typed = Meshspan.of(Subject.meshspan(Mode.HANG, neverDropping).openTelemetry());
    Log log = new Log();
    return new RetainedBytes(
        waiting(spans, () -> SpanBenchmarks.typedSpan(typed, log)),
        open(spans / 10, parent -> SpanBenchmarks.typedOpen(typed, parent, log)));
  }

  static RetainedBytes ofOpenTelemetry(int spans) {
    Subject sdk = Subject.openTelemetry(Mode.HANG, QUEUE_FACTOR * spans, Sampler.alwaysOn(), false);
    Tracer raw = sdk.openTelemetry().getTracer("bench");
    Log log = new Log();
    return new RetainedBytes(
        waiting(spans, () -> SpanBenchmarks.rawSpan(raw, log)),
        open(spans / 10, parent -> SpanBenchmarks.rawOpen(raw, parent, log)));
  }

  private static double waiting(int spans, Runnable createSpan) {
    // Afterwards, everything exists that is created only once.
    IntStream.range(0, spans / 10).forEach(any -> createSpan.run());
    long before = usedBytes();
    IntStream.range(0, spans).forEach(any -> createSpan.run());
    return (usedBytes() - before) / (double) spans;
  }

  /** Measures the second round, when everything exists that is created only once. */
  private static double open(int traces, UnaryOperator<Context> startSpan) {
    Context[] open = new Context[traces * SPANS_OF_A_TRACE];
    double used = 0;
    for (int round = 0; round < 2; round++) {
      long before = usedBytes();
      for (int i = 0; i < open.length; i++) {
        open[i] = startSpan.apply(i % SPANS_OF_A_TRACE == 0 ? Context.root() : open[i - 1]);
      }
      used = usedBytes() - before;
      Stream.of(open).forEach(context -> Span.fromContext(context).end());
      Arrays.fill(open, null);
    }
    return used / traces;
  }

  private static long usedBytes() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    // One collection may make more objects collectable. And the serial collector counts some dead
    // objects as used, until every fourth collection compacts the whole heap.
    for (int i = 0; i < 6; i++) {
      memory.gc();
    }
    // The current usage would include each thread's new allocation buffer, of up to megabytes.
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }
}
