package io.meshspan.bench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScoreTest {
  private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

  private static JsonNode finding(int id, String kind, String subject, int seconds, int cause) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", id).put("kind", kind);
    json.put("foundAt", BEGIN.plusSeconds(seconds).toString()).put("cause", cause);
    json.putArray("subjects").add(subject);
    return json;
  }

  private static String score(JsonNode... findings) {
    Score score = new Score();
    InjectedFault fault = new InjectedFault("kill", "node-2", BEGIN, BEGIN.plusSeconds(10), true);
    score.add("run", List.of(fault), List.of(findings), 3, Duration.ofMinutes(1));
    return score.table();
  }

  @Test
  void aFindingAndItsConsequencesAreRight() {
    assertThat(score(finding(1, "kill", "node-2", 3, 0), finding(2, "split-vote", "mesh", 5, 1)))
        .contains("| kill | 1 of 1 | 3.0 | 3.0 |", "2 of 2 findings");
  }

  @Test
  void aFaultWithoutEffectIsCountedApart() {
    Score score = new Score();
    InjectedFault fault =
        new InjectedFault("poison", "node-2", BEGIN, BEGIN.plusSeconds(10), false);
    score.add("run", List.of(fault), List.of(), 3, Duration.ofMinutes(1));

    assertThat(score.table()).contains("| all | 0 of 0 |", "1 more faults met no operation");
  }

  @Test
  void anotherKindSubjectOrTimeIsAMissAndAWrongFinding() {
    assertThat(
            score(
                finding(1, "pause", "node-2", 3, 0),
                finding(2, "kill", "node-1", 3, 0),
                finding(3, "kill", "node-2", 23, 0),
                finding(4, "kill", "node-2", -2, 0)))
        .contains("| kill | 0 of 1 |", "0 of 4 findings");
  }
}
