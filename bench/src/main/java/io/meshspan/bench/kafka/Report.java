package io.meshspan.bench.kafka;

import static io.meshspan.bench.cost.Rounds.MAX_CPU_RATIO;
import static io.meshspan.bench.cost.Rounds.MAX_SPAN_GROWTH;
import static io.meshspan.bench.cost.Rounds.cpuVerdict;
import static io.meshspan.bench.cost.Rounds.each;
import static io.meshspan.bench.cost.Rounds.format;
import static io.meshspan.bench.cost.Rounds.meanRatio;
import static io.meshspan.bench.cost.Rounds.over;
import static io.meshspan.bench.cost.Rounds.verdict;

import io.meshspan.bench.cost.Flow;
import io.meshspan.bench.cost.Round;
import io.meshspan.bench.cost.Rounds;
import io.meshspan.bench.cost.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The results, and whether they meet their targets.
 *
 * @param rate records a second that the heavy load tries to send
 * @param early the first measurement of each round
 * @param late the second
 */
record Report(
    int rate,
    Schedule schedule,
    List<Round> early,
    List<Round> late,
    List<Start> plainStarts,
    List<Start> tracedStarts,
    List<Volume> volumes) {
  private static final double MAX_MORE_MEGABYTES = 50;
  private static final double MAX_MORE_START_SECONDS = 2;
  static final double MAX_SPANS_PER_SECOND = 100;
  private static final double MIN_SHARE_OF_HEAVY_LOAD = 0.5; // enough to see spans grow

  /** A report without results. */
  Report(int rate, Schedule schedule) {
    this(
        rate,
        schedule,
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>());
  }

  /** The start of a broker, in seconds. */
  record Start(double wall, double cpu) {}

  record Volume(int partitions, Flow light, Flow heavy) {}

  /** Markdown. */
  String text() {
    List<String> lines = new ArrayList<>();
    lines.add("| a broker's | without the agent | with it | ratio | target | |");
    lines.add("|---|---|---|---|---|---|");
    lines.add(processorTime(early, schedule.early()));
    lines.add(processorTime(late, schedule.late()));
    lines.add(memory());
    lines.add(start("start, wall time", Start::wall));
    lines.add(start("start, processor time", Start::cpu));
    lines.add("");
    lines.add("| partitions | spans/s at light load | at heavy load | ratio | target | |");
    lines.add("|---|---|---|---|---|---|");
    volumes.forEach(volume -> lines.add(spans(volume)));
    lines.addAll(details(early, schedule.early()));
    lines.addAll(details(late, schedule.late()));
    return String.join("\n", lines) + "\n";
  }

  private String processorTime(List<Round> rounds, Schedule.Window window) {
    double ratio = meanRatio(rounds, Usage::cpuSeconds);
    return format(
        "| processor time after %d s, at %,.0f records/s | %.0f ms/s | %.0f ms/s | %.3fx"
            + " | at most 1.02x at %,d | %s |",
        window.start().toSeconds(),
        over(rounds, Round::rate).getAverage(),
        over(rounds, round -> 1e3 * round.withoutAgent(Usage::cpuSeconds) / round.seconds())
            .getAverage(),
        over(rounds, round -> 1e3 * round.traced().cpuSeconds() / round.seconds()).getAverage(),
        ratio,
        rate,
        cpuVerdict(rounds, rate, MAX_CPU_RATIO));
  }

  private String memory() {
    double without =
        over(late, round -> round.withoutAgent(Usage::residentBytes)).getAverage() / 1e6;
    double with = over(late, round -> (double) round.traced().residentBytes()).getAverage() / 1e6;
    return format(
        "| resident memory | %.0f MB | %.0f MB (%+.0f) | %.2fx | at most +50 MB | %s |",
        without,
        with,
        with - without,
        with / without,
        verdict(with - without <= MAX_MORE_MEGABYTES));
  }

  private String start(String title, ToDoubleFunction<Start> value) {
    double without = median(plainStarts, value);
    double with = median(tracedStarts, value);
    return format(
        "| %s | %.1f s | %.1f s (%+.1f) | %.2fx | at most +2 s | %s |",
        title,
        without,
        with,
        with - without,
        with / without,
        verdict(with - without <= MAX_MORE_START_SECONDS));
  }

  private String spans(Volume volume) {
    Flow light = volume.light();
    Flow heavy = volume.heavy();
    boolean isLoaded =
        light.operations() > 0 && heavy.operations() >= MIN_SHARE_OF_HEAVY_LOAD * rate;
    double growth = heavy.spans() / light.spans();
    return format(
        "| %,d | %.1f at %,.0f records/s | %.1f at %,.0f records/s | %.2fx | under 100, at most 1.1x"
            + " | %s |",
        volume.partitions(),
        light.spans(),
        light.operations(),
        heavy.spans(),
        heavy.operations(),
        growth,
        isLoaded
            ? verdict(
                Math.max(light.spans(), heavy.spans()) < MAX_SPANS_PER_SECOND
                    && growth <= MAX_SPAN_GROWTH)
            : "NOT MEASURED: rate not reached");
  }

  private static List<String> details(List<Round> rounds, Schedule.Window window) {
    Map<String, Double> shares = new TreeMap<>();
    for (Round round : rounds) {
      double percentPerSecond = 100 / round.traced().cpuSeconds() / rounds.size();
      round
          .agentThreads()
          .forEach((name, time) -> shares.merge(name, time * percentPerSecond, Double::sum));
    }
    return List.of(
        "",
        "After " + window.start().toSeconds() + " s of load:",
        String.join("\n", Rounds.table(rounds, "no agent")),
        "Records a second: " + each(rounds, "%.0f", Round::rate),
        "The JIT compilers' share of the traced broker's time: "
            + each(
                rounds,
                "%.1f %%",
                round -> 100 * round.traced().compilerSeconds() / round.traced().cpuSeconds()),
        format(
            "The agent's own threads: %.2f %% of the traced broker's time (%s)",
            shares.values().stream().mapToDouble(Double::doubleValue).sum(),
            shares.entrySet().stream()
                .map(share -> format("%s %.2f %%", share.getKey(), share.getValue()))
                .collect(Collectors.joining(", "))));
  }

  private static double median(List<Start> starts, ToDoubleFunction<Start> value) {
    return starts.stream()
        .mapToDouble(value)
        .sorted()
        .skip(starts.size() / 2)
        .findFirst()
        .orElseThrow();
  }
}
