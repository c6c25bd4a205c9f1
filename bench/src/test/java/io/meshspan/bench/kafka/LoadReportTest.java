package io.meshspan.bench.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.bench.cost.Flow;
import io.meshspan.bench.cost.Round;
import io.meshspan.bench.cost.Usage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadReportTest {
  private static Usage usage(double all, double agent) {
    return new Usage(all, Map.of("handler", all - agent, "meshspan-report", agent), 0);
  }

  private static String report(long idleGroups) {
    List<Usage> baseline = List.of(usage(9.9, 0.1), usage(10.1, 0.1));
    Round round = new Round(usage(10.1, 0.13), baseline, 50, new Flow(500, 31), true);
    return new LoadReport(500, true, List.of(round), idleGroups).text();
  }

  @Test
  void theAgentsThreadsShowADifferenceThatTheNoiseHidesInTheTotal() {
    assertThat(report(0))
        .contains(
            "| all threads | 200.0 ms/s | 202.0 ms/s | +1.00 % | too few rounds | +1.00 | 2.00 % |")
        .contains(
            "| the agent's own threads | 2.0 ms/s | 2.6 ms/s | +0.30 % | too few rounds | +0.30 | 0.00 % |")
        .contains("Spans a second of kafka-1: 31.0")
        .contains("at most 1.005x: MISSED, but not with 95 % confidence");
  }

  @Test
  void groupsThatDoNotCommitMeetNoTarget() {
    assertThat(report(3)).contains("NOT MEASURED: 3 groups").doesNotContain(": met");
  }
}
