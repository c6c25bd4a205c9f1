package io.meshspan.bench.spans;

import io.meshspan.api.Meshspan;
import io.meshspan.bench.spans.BenchExporter.Mode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.Map;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * The SDK of a benchmark. Each JVM starts only one, since Meshspan's observes all scopes of its
 * process.
 */
@State(Scope.Benchmark)
public abstract class Tracing {
  /** Meshspan's queue reserves its last quarter for important spans. */
  private static final int MAX_WAITING_SPANS = Subject.QUEUE_SIZE / 2;

  Meshspan typed;
  Tracer tracer;
  private Subject subject;
  private int spansPerFlush;

  Tracing() {}

  abstract Subject subject();

  @Setup
  public void start(BenchmarkParams benchmark) {
    subject = subject();
    typed = Meshspan.of(subject.openTelemetry());
    tracer = subject.openTelemetry().getTracer("bench");
    spansPerFlush = MAX_WAITING_SPANS / benchmark.getThreads();
  }

  /**
   * Counts a thread's ended spans, and waits for the exporter before the queue can overflow. A
   * dropped span would cost less than an exported one.
   */
  void ended(int spans, SpanBenchmarks.Log log) {
    log.unflushed += spans;
    if (log.unflushed >= spansPerFlush) {
      log.unflushed = 0;
      subject.flush().run();
    }
  }

  /** {@code MeshspanSdk}'s defaults. */
  public static class Ours extends Tracing {
    @Override
    Subject subject() {
      return Subject.meshspan(Mode.DISCARD, Map.of());
    }
  }

  /** Samples no trace. */
  public static class OursNotSampled extends Tracing {
    @Override
    Subject subject() {
      return Subject.meshspan(
          Mode.DISCARD, Map.of("otel.traces.sampler", "parentbased_always_off"));
    }
  }

  /** Encodes spans as OTLP. */
  public static class OursEncoding extends Tracing {
    @Override
    Subject subject() {
      return Subject.meshspan(Mode.ENCODE_WITH_MESHSPAN, Map.of());
    }
  }

  /** Meshspan's pipeline with OpenTelemetry's span engine, the default of the agent extension. */
  public static class OursWithTheirEngine extends Tracing {
    @Override
    Subject subject() {
      return Subject.meshspan(Mode.DISCARD, Map.of("meshspan.span.engine", "opentelemetry"));
    }
  }

  /** The defaults of OpenTelemetry's SDK. */
  public static class Theirs extends Tracing {
    @Override
    Subject subject() {
      return Subject.openTelemetry(Mode.DISCARD, Subject.QUEUE_SIZE, Sampler.alwaysOn(), false);
    }
  }

  /** Samples no trace. */
  public static class TheirsNotSampled extends Tracing {
    @Override
    Subject subject() {
      return Subject.openTelemetry(Mode.DISCARD, Subject.QUEUE_SIZE, Sampler.alwaysOff(), false);
    }
  }

  /** Encodes spans as OTLP. */
  public static class TheirsEncoding extends Tracing {
    @Override
    Subject subject() {
      return Subject.openTelemetry(
          Mode.ENCODE_WITH_OPENTELEMETRY, Subject.QUEUE_SIZE, Sampler.alwaysOn(), false);
    }
  }

  /** Also aggregates the metrics that typed spans record. */
  public static class TheirsWithMetrics extends Tracing {
    @Override
    Subject subject() {
      return Subject.openTelemetry(Mode.DISCARD, Subject.QUEUE_SIZE, Sampler.alwaysOn(), true);
    }
  }
}
