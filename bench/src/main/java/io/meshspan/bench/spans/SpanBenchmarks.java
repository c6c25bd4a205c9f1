package io.meshspan.bench.spans;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.RaftAttributes;
import io.meshspan.api.raft.ReplicationOutcome;
import io.meshspan.bench.ResultRow;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Threads;

/**
 * Creates a span with five attributes (one text, three numbers, one enum value) that is current
 * until it ends, with the typed API and with OpenTelemetry's.
 */
@State(org.openjdk.jmh.annotations.Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SpanBenchmarks {
  /** The rows of the results. Unless a row says otherwise, ours is {@code MeshspanSdk}. */
  public static final List<ResultRow> COMPARISONS =
      List.of(
          new ResultRow("off", "typedOff", "rawOff", "≤ 2 ns, 0 B"),
          new ResultRow("no global OpenTelemetry yet", "typedUnset", "rawOff", "≤ 2 ns, 0 B"),
          new ResultRow("not sampled", "sdkNotSampled", "rawNotSampled", "≤ 0.5x, ≤ 0.3x"),
          new ResultRow("recorded", "sdkRecorded", "rawRecorded", "≤ 0.35x, ≤ 0.25x"),
          new ResultRow("recorded and encoded as OTLP", "sdkEncoded", "rawEncoded", "≤ 0.3x"),
          new ResultRow("three nested spans", "sdkNested", "rawNested", "none"),
          new ResultRow("recorded by 2 threads", "sdkByTwo", "rawByTwo", "none"),
          new ResultRow("recorded by 8 threads", "sdkByEight", "rawByEight", "none"),
          new ResultRow("recorded, without the typed API", "sdkUntyped", "rawRecorded", "none"),
          new ResultRow(
              "recorded, with OpenTelemetry's span engine",
              "sdkTheirEngine",
              "rawRecorded",
              "none"),
          new ResultRow(
              "typed API on OpenTelemetry's SDK, not sampled",
              "typedNotSampled",
              "rawNotSampled",
              "≤ 1.05x, ≤ +64 B"),
          new ResultRow(
              "typed API on OpenTelemetry's SDK, recorded",
              "typedRecorded",
              "rawRecorded",
              "≤ 1.05x, ≤ +64 B"),
          new ResultRow(
              "typed API on OpenTelemetry's SDK, with metrics",
              "typedWithMetrics",
              "rawRecorded",
              "none: only ours records a histogram"),
          new ResultRow("waiting to be sent", "sdkWaiting", "rawWaiting", "none"),
          new ResultRow("a trace of five open spans", "sdkOpen", "rawOpen", "≤ 1 KB"));

  /**
   * Returns the memory, in bytes, of a span that waits to be sent and of an open trace.
   *
   * @param spans the number of waiting spans to average over
   */
  public static Map<String, Double> retainedBytes(int spans) {
    Log log = new Log();
    int queueSize = 5 * spans; // more than twice the spans that are created
    int traces = spans / 10;
    Map<String, String> neverDropping =
        Map.of("otel.bsp.max.queue.size", "" + queueSize, "otel.bsp.export.timeout", "0");
    Meshspan typed =
        Meshspan.of(Subject.meshspan(BenchExporter.Mode.HANG, neverDropping).openTelemetry());
    Tracer raw =
        Subject.openTelemetry(BenchExporter.Mode.HANG, queueSize, Sampler.alwaysOn(), false)
            .openTelemetry()
            .getTracer("bench");
    return Map.of(
        "sdkWaiting", WaitingSpans.bytes(spans, () -> typed(typed, log)),
        "rawWaiting", WaitingSpans.bytes(spans, () -> raw(raw, log)),
        "sdkOpen", OpenTraces.bytes(traces, parent -> typedOpen(typed, parent, log)),
        "rawOpen", OpenTraces.bytes(traces, parent -> rawOpen(raw, parent, log)));
  }

  private final Meshspan off = Meshspan.of(OpenTelemetry.noop());
  private final Meshspan unset = Meshspan.global();
  private final Tracer rawNoop = OpenTelemetry.noop().getTracer("bench");

  /** For JMH. */
  public SpanBenchmarks() {}

  /** Gives each span another index, so that boxed numbers are not reused. */
  @State(org.openjdk.jmh.annotations.Scope.Thread)
  public static class Log {
    private long index = 1L << 20;

    /** The spans that this thread has ended since it waited for the exporter. */
    int unflushed;

    /** For JMH. */
    public Log() {}
  }

  @Benchmark
  public void typedOff(Log log) {
    typed(off, log);
  }

  @Benchmark
  public void typedUnset(Log log) {
    typed(unset, log);
  }

  @Benchmark
  public void rawOff(Log log) {
    raw(rawNoop, log);
  }

  @Benchmark
  public void sdkNotSampled(Tracing.OursNotSampled sdk, Log log) {
    typed(sdk.typed, log);
  }

  @Benchmark
  public void typedNotSampled(Tracing.TheirsNotSampled sdk, Log log) {
    typed(sdk.typed, log);
  }

  @Benchmark
  public void rawNotSampled(Tracing.TheirsNotSampled sdk, Log log) {
    raw(sdk.tracer, log);
  }

  @Benchmark
  public void sdkRecorded(Tracing.Ours sdk, Log log) {
    typed(sdk.typed, log);
    sdk.ended(1, log);
  }

  @Benchmark
  public void sdkUntyped(Tracing.Ours sdk, Log log) {
    raw(sdk.tracer, log);
    sdk.ended(1, log);
  }

  @Benchmark
  public void sdkTheirEngine(Tracing.OursWithTheirEngine sdk, Log log) {
    typed(sdk.typed, log);
    sdk.ended(1, log);
  }

  @Benchmark
  public void typedRecorded(Tracing.Theirs sdk, Log log) {
    typed(sdk.typed, log);
    sdk.ended(1, log);
  }

  @Benchmark
  public void typedWithMetrics(Tracing.TheirsWithMetrics sdk, Log log) {
    typed(sdk.typed, log);
    sdk.ended(1, log);
  }

  @Benchmark
  public void rawRecorded(Tracing.Theirs sdk, Log log) {
    raw(sdk.tracer, log);
    sdk.ended(1, log);
  }

  @Benchmark
  public void sdkEncoded(Tracing.OursEncoding sdk, Log log) {
    typed(sdk.typed, log);
    sdk.ended(1, log);
  }

  @Benchmark
  public void rawEncoded(Tracing.TheirsEncoding sdk, Log log) {
    raw(sdk.tracer, log);
    sdk.ended(1, log);
  }

  @Benchmark
  @SuppressWarnings("try") // as with a scope
  public void sdkNested(Tracing.Ours sdk, Log log) {
    try (var cycle = sdk.typed.mapeK().cycle("node-4");
        var phase = sdk.typed.mapeK().monitorPhase("node-4")) {
      typed(sdk.typed, log);
    }
    sdk.ended(3, log);
  }

  @Benchmark
  @SuppressWarnings("try") // a scope is opened to be closed
  public void rawNested(Tracing.Theirs sdk, Log log) {
    Span cycle = sdk.tracer.spanBuilder("mape_k.cycle").startSpan();
    try (Scope inCycle = cycle.makeCurrent()) {
      Span phase = sdk.tracer.spanBuilder("mape_k.monitor").startSpan();
      try (Scope inPhase = phase.makeCurrent()) {
        raw(sdk.tracer, log);
      } finally {
        phase.end();
      }
    } finally {
      cycle.end();
    }
    sdk.ended(3, log);
  }

  @Benchmark
  @Threads(2)
  public void sdkByTwo(Tracing.Ours sdk, Log log) {
    typed(sdk.typed, log);
    sdk.ended(1, log);
  }

  @Benchmark
  @Threads(2)
  public void rawByTwo(Tracing.Theirs sdk, Log log) {
    raw(sdk.tracer, log);
    sdk.ended(1, log);
  }

  @Benchmark
  @Threads(8)
  public void sdkByEight(Tracing.Ours sdk, Log log) {
    typed(sdk.typed, log);
    sdk.ended(1, log);
  }

  @Benchmark
  @Threads(8)
  public void rawByEight(Tracing.Theirs sdk, Log log) {
    raw(sdk.tracer, log);
    sdk.ended(1, log);
  }

  private static void typed(Meshspan meshspan, Log log) {
    try (var span = meshspan.raft().logReplication("node-4")) {
      span.entriesCount(64).term(7).logIndex(++log.index).outcome(ReplicationOutcome.MATCHED);
    }
  }

  private static Context typedOpen(Meshspan meshspan, Context parent, Log log) {
    var span = meshspan.raft().continuing(parent).detached().logReplication("node-4");
    span.entriesCount(64).term(7).logIndex(++log.index).outcome(ReplicationOutcome.MATCHED);
    return span.context();
  }

  @SuppressWarnings("try") // a scope is opened to be closed
  private static void raw(Tracer tracer, Log log) {
    Span span = rawBuilder(tracer).startSpan();
    try (Scope scope = span.makeCurrent()) {
      describe(span, log);
    } finally {
      span.end();
    }
  }

  private static Context rawOpen(Tracer tracer, Context parent, Log log) {
    Span span = rawBuilder(tracer).setParent(parent).startSpan();
    describe(span, log);
    return parent.with(span);
  }

  /** Sets known attributes on the builder, as OpenTelemetry's documentation recommends. */
  private static SpanBuilder rawBuilder(Tracer tracer) {
    return tracer
        .spanBuilder("raft.log_replicate")
        .setSpanKind(SpanKind.CLIENT)
        .setAttribute(RaftAttributes.RAFT_FOLLOWER_ID, "node-4");
  }

  private static void describe(Span span, Log log) {
    span.setAttribute(RaftAttributes.RAFT_ENTRIES_COUNT, 64L);
    span.setAttribute(RaftAttributes.RAFT_TERM, 7L);
    span.setAttribute(RaftAttributes.RAFT_LOG_INDEX, ++log.index);
    span.setAttribute(RaftAttributes.RAFT_REPLICATION_OUTCOME, "matched");
  }
}
