package io.meshspan.bench.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.bench.cost.Flow;
import io.meshspan.bench.cost.Round;
import io.meshspan.bench.cost.Usage;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReportTest {
  /** The seconds of each broker without the agent; the first does more, as a controller would. */
  private static final List<Double> SECONDS = List.of(10.5, 10.0, 10.0);

  private static Round round(int traced, double cost, double rate) {
    double seconds = SECONDS.get(traced) * cost;
    List<Usage> plain =
        IntStream.range(0, 3)
            .filter(i -> i != traced)
            .mapToObj(
                i -> new Usage(SECONDS.get(i), Map.of("handler", SECONDS.get(i)), 700_000_000))
            .toList();
    Map<String, Double> threads = Map.of("handler", 0.995 * seconds, "reporter", 0.005 * seconds);
    return new Round(new Usage(seconds, threads, 760_000_000), plain, 25, new Flow(rate, 20), true);
  }

  private static String report(double cost, double rate, double heavySpans) {
    return new Report(
            100_000,
            Schedule.of(false, Schedule.Window.of(180, 60)),
            IntStream.range(0, 3).mapToObj(traced -> round(traced, 1.2, rate)).toList(),
            IntStream.range(0, 3).mapToObj(traced -> round(traced, cost, rate)).toList(),
            List.of(new Report.Start(3, 5), new Report.Start(9, 9), new Report.Start(4, 6)),
            List.of(new Report.Start(5, 8.5)),
            List.of(new Report.Volume(6, new Flow(1_000, 20), new Flow(rate, heavySpans))))
        .text();
  }

  @Test
  void theRotationCancelsWhatDiffersBetweenBrokers() {
    assertThat(report(1.01, 100_000, 20))
        .contains("| 1.010x | at most 1.02x at 100,000 | met, but not with 95 % confidence |")
        .contains("The agent's own threads: 0.50 % of the traced broker's time (reporter 0.50 %)");
  }

  @Test
  void theWarmUpHasItsOwnRowAndVerdict() {
    assertThat(report(1.0, 100_000, 20))
        .containsPattern("processor time after 60 s, .* 1.200x .* MISSED")
        .containsPattern("processor time after 180 s, .* 1.000x .* met");
  }

  @Test
  void missesAreNamed() {
    assertThat(report(1.20, 100_000, 30))
        .contains("| 1.200x | at most 1.02x at 100,000 | MISSED |")
        .contains("| 760 MB (+60) | 1.09x | at most +50 MB | MISSED |")
        .contains("| 4.0 s | 5.0 s (+1.0) | 1.25x | at most +2 s | met |")
        .contains("| 6.0 s | 8.5 s (+2.5) | 1.42x | at most +2 s | MISSED |")
        .contains("| 1.50x | under 100, at most 1.1x | MISSED |");
  }

  @Test
  void fewSpansWithoutLoadDoNotMeetTheTarget() {
    assertThat(report(1.0, 0, 20))
        .contains("| 1.00x | under 100, at most 1.1x | NOT MEASURED: rate not reached |");
  }

  @Test
  void aLowerRateDoesNotMeetTheTarget() {
    assertThat(report(1.0, 70_000, 20))
        .contains("at 70,000 records/s", "NOT MEASURED: rate not reached");
  }

  @Test
  void theIntervalComesFromTheDifferencesBetweenRounds() {
    // The standard error is 2.48, and t is 4.30 for two degrees of freedom.
    assertThat(report(1.0, 100_000, 20))
        .contains("| +0.04 % | -10.63 to +10.71 % | +5.00, -2.44, -2.44 |");
  }
}
