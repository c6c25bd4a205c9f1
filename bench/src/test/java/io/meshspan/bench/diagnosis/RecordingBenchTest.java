package io.meshspan.bench.diagnosis;

import static io.meshspan.bench.faults.TestFindings.at;
import static io.meshspan.bench.faults.TestFindings.finding;
import static io.meshspan.bench.faults.TestFindings.reported;
import static io.meshspan.bench.faults.TestFindings.score;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

final class RecordingBenchTest {
  private final ObjectNode label =
      JsonNodeFactory.instance
          .objectNode()
          .put("system", "shop")
          .put("kind", "delay")
          .put("service", "cart")
          .put("pod", "cart-1")
          .put("begin", at(60).toString())
          .put("start", at(120).toString())
          .put("end", at(180).toString());

  private String scoreOf(JsonNode... findings) {
    return score(RecordingBench.timetable(label, reported(findings)), findings);
  }

  @Test
  void theFirstCauseMustNameTheTarget() {
    JsonNode right = finding("slow", "cart", 130);

    assertThat(scoreOf(right, finding("slow", "web", 131)))
        .contains("| shop delay | 1 | 0 | 0 |", "False alerts: 1");
    assertThat(scoreOf(right, finding("slow", "web", 129)))
        .contains("| shop delay | 0 | 0 | 1 |", "False alerts: 1");
  }

  @Test
  void countsFromTheBeginOfTheLabelUntilThirtySecondsAfterItsEnd() {
    assertThat(
            scoreOf(
                finding("slow", "web", 59),
                finding("slow", "cart", 119),
                finding("slow", "cart", 211)))
        .contains("| all | 0 | 0 | 1 |", "False alerts: 1", "in 1 min before any fault: 1");
  }

  @Test
  void aLabelWithPodsAcceptsOnlyThose() {
    label.putArray("pods").add("cart-2");

    assertThat(scoreOf(finding("slow", "cart cart-2", 130))).contains("| all | 1 | 0 | 0 |");
    assertThat(scoreOf(finding("slow", "cart cart-1", 130))).contains("| all | 0 | 0 | 1 |");
  }
}
