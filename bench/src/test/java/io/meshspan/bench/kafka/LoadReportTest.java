package io.meshspan.bench.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.bench.cost.Flow;
import io.meshspan.bench.cost.Round;
import io.meshspan.bench.cost.Usage;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoadReportTest {
  /** The seconds of each broker without the agent. */
  private static final List<Double> SECONDS = List.of(10.5, 10.0, 10.0);

  private static BrokerWindow window(int traced, double cost, double rate, boolean isScraped) {
    double seconds = SECONDS.get(traced) * cost;
    List<Usage> plain =
        IntStream.range(0, 3)
            .filter(i -> i != traced)
            .mapToObj(i -> new Usage(SECONDS.get(i), Map.of("handler", 9.0), 700_000_000))
            .toList();
    Usage agent = new Usage(seconds, Map.of("handler", 9.0, "meshspan-report", 0.08), 760_000_000);
    return new BrokerWindow(
        new Round(agent, plain, 25, new Flow(rate, 20), true),
        new Usage(11, Map.of("handler", 9.0, "prometheus-http", 0.75), 0),
        isScraped);
  }

  private static String threeRounds(double cost, double rate) {
    var windows = IntStream.range(0, 3).mapToObj(i -> window(i, cost, rate, true)).toList();
    return new LoadReport(100_000, false, false, windows, 3, 0).text();
  }

  private static String oneCluster(BrokerWindow window) {
    return new LoadReport(500, true, false, List.of(window), 1, 0).text();
  }

  private static Usage usage(double all, double agent) {
    return new Usage(all, Map.of("handler", all - agent, "meshspan-report", agent), 0);
  }

  private static String report(long idleGroups) {
    List<Usage> baseline = List.of(usage(9.9, 0.1), usage(10.1, 0.1));
    Round round = new Round(usage(10.1, 0.13), baseline, 50, new Flow(500, 31), true);
    return new LoadReport(
            500, true, true, List.of(new BrokerWindow(round, usage(11, 0), true)), 1, idleGroups)
        .text();
  }

  @Test
  void theRotationCancelsWhatDiffersBetweenBrokers() {
    assertThat(threeRounds(1.01, 100_000))
        .contains("1.010x at 100,000 records/s, at most 1.020x: met, but not with 95 % confidence")
        .contains("adds 4.1 ms/s and jmx_exporter 33.3: 0.12x, at most a third: met")
        .contains("ms/s: meshspan-report 3.20\n", "ms/s: prometheus-http 30.00\n")
        .doesNotContain("JVMs");
  }

  @Test
  void missesAreNamed() {
    assertThat(threeRounds(1.2, 100_000))
        .contains("at most 1.020x: MISSED\n", "3.20 ms/s, at most 3: MISSED")
        .contains("at most a third: MISSED", "+60 MB, at most +50: MISSED");
  }

  @Test
  void aLowerRateDoesNotMeetTheTarget() {
    assertThat(threeRounds(1.0, 70_000))
        .contains("at 70,000 records/s", "NOT MEASURED: rate not reached");
  }

  @Test
  void theIntervalComesFromTheDifferencesBetweenRounds() {
    // The standard error is 2.48, and t is 4.30 for two degrees of freedom.
    assertThat(threeRounds(1.0, 100_000))
        .contains("| +0.04 % | -10.63 to +10.71 % | +5.00, -2.44, -2.44 |");
  }

  @Test
  void oneClusterSaysWhatItsIntervalLeavesOut() {
    assertThat(oneCluster(window(1, 1.05, 500, true)))
        .contains("at most 1.030x: met", "for these JVMs only", "does not cover lasting");
  }

  @Test
  void aFailedScrapeOrANegativeCostIsNoComparisonWithTheExporter() {
    assertThat(oneCluster(window(0, 1.0, 500, false))).contains("NOT MEASURED: a scrape failed");
    assertThat(oneCluster(window(1, 1.0, 500, true))).contains("a third: NOT MEASURED: noise");
  }

  @Test
  void eachWindowHasARowWithAllFourBrokers() {
    assertThat(window(0, 1.0, 500, true).row("warm"))
        .isEqualTo("| warm | 500 | 400.0, 400.0 | 420.0 (+5.0 %) | 3.20 | 0.0 | 440.0 (+10.0 %) |");
  }

  @Test
  void theAgentsThreadsShowADifferenceThatTheNoiseHidesInTheTotal() {
    assertThat(report(0))
        .contains(
            "| all threads | 200.0 ms/s | 202.0 ms/s | +1.00 % | too few windows | +1.00 | 2.00 % |")
        .contains(
            "| the agent's own threads | 2.0 ms/s | 2.6 ms/s | +0.30 % | too few windows | +0.30 | 0.00 % |")
        .contains("Up to 31.0 spans a second")
        .contains("at most 1.005x: MISSED, but not with 95 % confidence");
  }

  @Test
  void groupsThatDoNotCommitMeetNoTarget() {
    assertThat(report(3)).contains("NOT MEASURED: 3 groups").doesNotContain(": met");
  }
}
