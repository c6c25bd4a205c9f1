package io.meshspan.bench.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.bench.cost.Flow;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportTest {
  private static String report(double rate, double heavySpans) {
    return new Report(
            100_000,
            List.of(new Report.Start(3, 5), new Report.Start(9, 9), new Report.Start(4, 6)),
            List.of(new Report.Start(5, 8.5)),
            List.of(new Report.Volume(6, new Flow(1_000, 20), new Flow(rate, heavySpans))))
        .text();
  }

  @Test
  void missesAreNamed() {
    assertThat(report(100_000, 30))
        .contains("| 4.0 s | 5.0 s (+1.0) | 1.25x | at most +2 s | met |")
        .contains("| 6.0 s | 8.5 s (+2.5) | 1.42x | at most +2 s | MISSED |")
        .contains("| 1.50x | under 100, at most 1.1x | MISSED |");
  }

  @Test
  void fewSpansWithoutLoadDoNotMeetTheTarget() {
    assertThat(report(0, 20))
        .contains("| 1.00x | under 100, at most 1.1x | NOT MEASURED: rate not reached |");
  }
}
