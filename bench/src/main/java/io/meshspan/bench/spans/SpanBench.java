package io.meshspan.bench.spans;

import io.meshspan.bench.cost.Rounds;
import io.meshspan.bench.spans.SpanBenchmarks.Sdk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench/run spans}: what a span costs, beside OpenTelemetry's API and SDK. */
@Command(name = "spans")
public final class SpanBench implements Callable<Integer> {
  private static final Case THEIRS_OFF = new Case("raw", Sdk.OFF, 1);
  private static final Case THEIRS_NOT_SAMPLED = new Case("raw", Sdk.THEIRS_NOT_SAMPLED, 1);
  private static final Case THEIRS = new Case("rawRecorded", Sdk.THEIRS, 1);

  /** Unless a row says otherwise, ours is {@code MeshspanSdk}. */
  static final List<Row> ROWS =
      List.of(
          new Row("off", new Case("typed", Sdk.OFF, 1), THEIRS_OFF),
          new Row("no global OpenTelemetry yet", new Case("typed", Sdk.UNSET, 1), THEIRS_OFF),
          new Row("not sampled", new Case("typed", Sdk.OURS_NOT_SAMPLED, 1), THEIRS_NOT_SAMPLED),
          new Row("recorded", typed(Sdk.OURS, 1), THEIRS),
          new Row(
              "recorded and encoded as OTLP",
              typed(Sdk.OURS_ENCODING, 1),
              raw(Sdk.THEIRS_ENCODING, 1)),
          new Row(
              "three nested spans",
              new Case("typedNested", Sdk.OURS, 1),
              new Case("rawNested", Sdk.THEIRS, 1)),
          new Row("recorded by 2 threads", typed(Sdk.OURS, 2), raw(Sdk.THEIRS, 2)),
          new Row("recorded by 8 threads", typed(Sdk.OURS, 8), raw(Sdk.THEIRS, 8)),
          new Row("recorded, without the typed API", raw(Sdk.OURS, 1), THEIRS),
          new Row(
              "recorded, with OpenTelemetry's span engine",
              typed(Sdk.OURS_WITH_THEIR_ENGINE, 1),
              THEIRS),
          new Row(
              "recorded and encoded as OTLP, with OpenTelemetry's span engine",
              typed(Sdk.OURS_WITH_THEIR_ENGINE_ENCODING, 1),
              raw(Sdk.THEIRS_ENCODING, 1)),
          new Row(
              "typed API on OpenTelemetry's SDK, not sampled",
              new Case("typed", Sdk.THEIRS_NOT_SAMPLED, 1),
              THEIRS_NOT_SAMPLED),
          new Row("typed API on OpenTelemetry's SDK, recorded", typed(Sdk.THEIRS, 1), THEIRS),
          new Row(
              "typed API on OpenTelemetry's SDK, with metrics",
              typed(Sdk.THEIRS_WITH_METRICS, 1),
              THEIRS));

  @Option(names = "--quick")
  private boolean isQuick;

  @Option(names = "--skip", paramLabel = "REGEX")
  private Optional<Pattern> skipped = Optional.empty();

  /** A method of {@link SpanBenchmarks}, and what it runs on. */
  record Case(String method, Sdk sdk, int threads) {}

  record Row(String what, Case ours, Case theirs) {}

  /**
   * The cost of one operation.
   *
   * @param nanos of processor time; 0 if only memory was measured
   * @param nanosError half of the 99.9 % confidence interval
   * @param bytes allocated, or still in use afterwards
   */
  record Cost(double nanos, double nanosError, double bytes) {
    @Override
    public String toString() {
      String time = nanos == 0 ? "" : Rounds.format("%.1f ± %.1f ns, ", nanos, nanosError);
      return time + Rounds.format("%.0f B", bytes);
    }
  }

  SpanBench() {}

  private static Case typed(Sdk sdk, int threads) {
    return new Case("typedRecorded", sdk, threads);
  }

  private static Case raw(Sdk sdk, int threads) {
    return new Case("rawRecorded", sdk, threads);
  }

  @Override
  public Integer call() throws RunnerException {
    Map<Case, Cost> costs = new HashMap<>();
    List<String> lines = new ArrayList<>();
    for (Row row : ROWS) {
      if (skipped.isEmpty() || !skipped.get().matcher(row.what()).find()) {
        for (Case each : List.of(row.ours(), row.theirs())) {
          if (!costs.containsKey(each)) {
            costs.put(each, measure(each));
          }
        }
        lines.add(line(row.what(), costs.get(row.ours()), costs.get(row.theirs())));
      }
    }
    RetainedBytes ours = RetainedBytes.ofMeshspan(200_000);
    RetainedBytes theirs = RetainedBytes.ofOpenTelemetry(200_000);
    lines.add(
        line(
            "waiting to be sent",
            new Cost(0, 0, ours.waitingSpan()),
            new Cost(0, 0, theirs.waitingSpan())));
    lines.add(
        line(
            "a trace of five open spans",
            new Cost(0, 0, ours.openTrace()),
            new Cost(0, 0, theirs.openTrace())));
    System.out.printf(
        "%n| what | Meshspan | OpenTelemetry | time | bytes |%n|---|---|---|---|---|%n");
    lines.forEach(System.out::println);
    return 0;
  }

  static String line(String what, Cost ours, Cost theirs) {
    String time = ratio(ours.nanos(), theirs.nanos());
    String bytes = ratio(ours.bytes(), theirs.bytes());
    return "| %s | %s | %s | %s | %s |".formatted(what, ours, theirs, time, bytes);
  }

  /** Returns a dash if the divisor is zero or only measurement noise. */
  private static String ratio(double ours, double theirs) {
    return theirs < 0.5 ? "–" : Rounds.format("%.2fx", ours / theirs);
  }

  /** Repeats a fixed number of operations, since other load on the machine changes the time. */
  private Cost measure(Case measured) throws RunnerException {
    int operations = isQuick ? 200_000 : 1_000_000;
    ChainedOptionsBuilder options =
        new OptionsBuilder()
            .include(Pattern.quote(SpanBenchmarks.class.getName() + "." + measured.method()) + "$")
            .param("sdk", measured.sdk().name())
            .threads(measured.threads())
            .shouldFailOnError(true)
            .addProfiler(GCProfiler.class)
            .addProfiler(ProcessorTime.class)
            .mode(Mode.SingleShotTime)
            .forks(isQuick ? 1 : 2)
            // Otherwise a benchmark that allocates more also waits for the system to provide
            // memory.
            .jvmArgsAppend("-Xms512m", "-Xmx512m", "-XX:+AlwaysPreTouch")
            .warmupIterations(5)
            .warmupBatchSize(operations)
            .measurementIterations(5)
            .measurementBatchSize(operations);
    var results = new Runner(options.build()).runSingle().getSecondaryResults();
    Result<?> time = results.get(ProcessorTime.NAME);
    double bytes = results.get("gc.alloc.rate.norm").getScore() / operations;
    return new Cost(time.getScore(), time.getScoreError(), bytes);
  }
}
