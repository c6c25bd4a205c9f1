package io.meshspan.bench.spans;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.RaftAttributes;
import io.meshspan.api.raft.ReplicationOutcome;
import io.meshspan.bench.spans.BenchExporter.Mode;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.Map;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Creates a span with five attributes (one text, three numbers, one enum value) that is current
 * until it ends, with the typed API and with OpenTelemetry's.
 */
@State(org.openjdk.jmh.annotations.Scope.Benchmark)
public class SpanBenchmarks {
  /** Meshspan's queue reserves its last quarter for important spans. */
  private static final int MAX_WAITING_SPANS = Subject.QUEUE_SIZE / 2;

  private static final Map<String, String> THEIR_ENGINE =
      Map.of("meshspan.span.engine", "opentelemetry");

  /** What records the spans: {@code MeshspanSdk} is ours, and OpenTelemetry's SDK theirs. */
  public enum Sdk {
    OFF,
    /** The global instance, before anybody has set it. */
    UNSET,
    OURS,
    OURS_NOT_SAMPLED,
    OURS_ENCODING,
    /** The default of the agent extension. */
    OURS_WITH_THEIR_ENGINE,
    OURS_WITH_THEIR_ENGINE_ENCODING,
    THEIRS,
    THEIRS_NOT_SAMPLED,
    THEIRS_ENCODING,
    /** Also aggregates the metrics that typed spans record. */
    THEIRS_WITH_METRICS
  }

  /** Each JVM starts only one, since Meshspan's observes all scopes of its process. */
  @Param public Sdk sdk;

  private Subject subject;
  private Meshspan typed;
  private Tracer tracer;
  private int spansPerFlush;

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

  @Setup
  public void start(BenchmarkParams benchmark) {
    subject =
        switch (sdk) {
          case OFF, UNSET -> new Subject(OpenTelemetry.noop(), () -> {});
          case OURS -> Subject.meshspan(Mode.DISCARD, Map.of());
          case OURS_NOT_SAMPLED ->
              Subject.meshspan(
                  Mode.DISCARD, Map.of("otel.traces.sampler", "parentbased_always_off"));
          case OURS_ENCODING -> Subject.meshspan(Mode.ENCODE_WITH_MESHSPAN, Map.of());
          case OURS_WITH_THEIR_ENGINE -> Subject.meshspan(Mode.DISCARD, THEIR_ENGINE);
          case OURS_WITH_THEIR_ENGINE_ENCODING ->
              Subject.meshspan(Mode.ENCODE_WITH_MESHSPAN, THEIR_ENGINE);
          case THEIRS -> theirs(Mode.DISCARD, Sampler.alwaysOn());
          case THEIRS_NOT_SAMPLED -> theirs(Mode.DISCARD, Sampler.alwaysOff());
          case THEIRS_ENCODING -> theirs(Mode.ENCODE_WITH_OPENTELEMETRY, Sampler.alwaysOn());
          case THEIRS_WITH_METRICS ->
              Subject.openTelemetry(Mode.DISCARD, Subject.QUEUE_SIZE, Sampler.alwaysOn(), true);
        };
    typed = sdk == Sdk.UNSET ? Meshspan.global() : Meshspan.of(subject.openTelemetry());
    tracer = subject.openTelemetry().getTracer("bench");
    spansPerFlush = MAX_WAITING_SPANS / benchmark.getThreads();
  }

  private static Subject theirs(Mode exporter, Sampler root) {
    return Subject.openTelemetry(exporter, Subject.QUEUE_SIZE, root, false);
  }

  @Benchmark
  public void typed(Log log) {
    typedSpan(typed, log);
  }

  @Benchmark
  public void raw(Log log) {
    rawSpan(tracer, log);
  }

  @Benchmark
  public void typedRecorded(Log log) {
    typedSpan(typed, log);
    ended(1, log);
  }

  @Benchmark
  public void rawRecorded(Log log) {
    rawSpan(tracer, log);
    ended(1, log);
  }

  @Benchmark
  @SuppressWarnings("try") // as with a scope
  public void typedNested(Log log) {
    try (var cycle = typed.mapeK().cycle("node-4");
        var phase = typed.mapeK().monitorPhase("node-4")) {
      typedSpan(typed, log);
    }
    ended(3, log);
  }

  @Benchmark
  @SuppressWarnings("try") // a scope is opened to be closed
  public void rawNested(Log log) {
    Span cycle = tracer.spanBuilder("mape_k.cycle").startSpan();
    try (Scope inCycle = cycle.makeCurrent()) {
      Span phase = tracer.spanBuilder("mape_k.monitor").startSpan();
      try (Scope inPhase = phase.makeCurrent()) {
        rawSpan(tracer, log);
      } finally {
        phase.end();
      }
    } finally {
      cycle.end();
    }
    ended(3, log);
  }

  /**
   * Counts a thread's ended spans, and waits for the exporter before the queue can overflow. A
   * dropped span would cost less than an exported one.
   */
  private void ended(int spans, Log log) {
    log.unflushed += spans;
    if (log.unflushed >= spansPerFlush) {
      log.unflushed = 0;
      subject.flush().run();
    }
  }

  static void typedSpan(Meshspan meshspan, Log log) {
    try (var span = meshspan.raft().logReplication("node-4")) {
      span.entriesCount(64).term(7).logIndex(++log.index).outcome(ReplicationOutcome.MATCHED);
    }
  }

  static Context typedOpen(Meshspan meshspan, Context parent, Log log) {
    var span = meshspan.raft().continuing(parent).detached().logReplication("node-4");
    span.entriesCount(64).term(7).logIndex(++log.index).outcome(ReplicationOutcome.MATCHED);
    return span.context();
  }

  @SuppressWarnings("try") // a scope is opened to be closed
  static void rawSpan(Tracer tracer, Log log) {
    Span span = rawBuilder(tracer).startSpan();
    try (Scope scope = span.makeCurrent()) {
      describe(span, log);
    } finally {
      span.end();
    }
  }

  static Context rawOpen(Tracer tracer, Context parent, Log log) {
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
