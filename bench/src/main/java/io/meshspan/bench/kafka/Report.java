package io.meshspan.bench.kafka;

import static io.meshspan.bench.cost.Rounds.MAX_SPAN_GROWTH;
import static io.meshspan.bench.cost.Rounds.format;
import static io.meshspan.bench.cost.Rounds.verdict;

import io.meshspan.bench.cost.Flow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A broker's start and its number of spans, and whether they meet their targets.
 *
 * @param rate records a second that the heavy load tries to send
 */
record Report(int rate, List<Start> plainStarts, List<Start> tracedStarts, List<Volume> volumes) {
  private static final double MAX_MORE_START_SECONDS = 2;
  static final double MAX_SPANS_PER_SECOND = 100;
  private static final double MIN_SHARE_OF_HEAVY_LOAD = 0.5; // enough to see spans grow

  /** A report without results. */
  Report(int rate) {
    this(rate, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }

  /** The start of a broker, in seconds. */
  record Start(double wall, double cpu) {}

  record Volume(int partitions, Flow light, Flow heavy) {}

  /** Markdown. */
  String text() {
    List<String> lines = new ArrayList<>();
    lines.add("| a broker's | without the agent | with it | ratio | target | |");
    lines.add("|---|---|---|---|---|---|");
    lines.add(start("start, wall time", Start::wall));
    lines.add(start("start, processor time", Start::cpu));
    lines.add("");
    lines.add("| partitions | spans/s at light load | at heavy load | ratio | target | |");
    lines.add("|---|---|---|---|---|---|");
    volumes.forEach(volume -> lines.add(spans(volume)));
    return String.join("\n", lines) + "\n";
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

  private static double median(List<Start> starts, ToDoubleFunction<Start> value) {
    return starts.stream()
        .mapToDouble(value)
        .sorted()
        .skip(starts.size() / 2)
        .findFirst()
        .orElseThrow();
  }
}
