package io.meshspan.bench.kafka;

import static io.meshspan.bench.cost.Rounds.each;
import static io.meshspan.bench.cost.Rounds.format;
import static io.meshspan.bench.cost.Rounds.over;
import static io.meshspan.bench.cost.Rounds.verdict;

import io.meshspan.bench.cost.Round;
import io.meshspan.bench.cost.RoundOptions;
import io.meshspan.bench.cost.Rounds;
import io.meshspan.bench.cost.Usage;
import java.util.ArrayList;
import java.util.List;

/**
 * The results with a chosen number of partitions and groups, or beside a baseline agent.
 *
 * @param idleGroups how many groups committed nothing new during a round, summed over the rounds
 */
record LoadReport(int rate, boolean hasBaseline, List<Round> rounds, long idleGroups) {
  private static final double MAX_RATIO_TO_BASELINE = 1.005;

  /** Markdown. */
  String text() {
    List<String> lines =
        new ArrayList<>(Rounds.table(rounds, hasBaseline ? "baseline agent" : "no agent"));
    lines.add("Records a second: " + each(rounds, "%.0f", Round::rate));
    for (int i = 0; i < rounds.size(); i++) {
      lines.add(
          format(
              "Spans a second of kafka-%d: %.1f",
              RoundOptions.tracedNode(i + 1), rounds.get(i).flow().spans()));
    }
    lines.add(verdicts());
    return String.join("\n", lines) + "\n";
  }

  private String verdicts() {
    if (idleGroups > 0) {
      return "NOT MEASURED: " + idleGroups + " groups committed nothing new";
    }
    double maxRatio = hasBaseline ? MAX_RATIO_TO_BASELINE : Rounds.MAX_CPU_RATIO;
    return format(
        "Under 100 spans a second: %s\nProcessor time %.3fx, at most %.3fx: %s",
        verdict(over(rounds, round -> round.flow().spans()).getMax() < Report.MAX_SPANS_PER_SECOND),
        Rounds.meanRatio(rounds, Usage::cpuSeconds),
        maxRatio,
        Rounds.cpuVerdict(rounds, rate, maxRatio));
  }
}
