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
  private static final List<InjectedFault> KILL = List.of(fault("kill", true));

  private static InjectedFault fault(String kind, boolean hadEffect) {
    return new InjectedFault(kind, "node-2", BEGIN, BEGIN.plusSeconds(10), hadEffect);
  }

  private static ObjectNode cause(int id, String kind, String subject, int seconds) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", id).put("kind", kind);
    json.put("foundAt", BEGIN.plusSeconds(seconds).toString()).putNull("cause");
    json.putArray("subjects").add(subject);
    return json;
  }

  private static JsonNode consequence(int id, String kind, int cause) {
    return cause(id, kind, "node-2", 5).put("cause", cause);
  }

  private static String score(List<InjectedFault> faults, JsonNode... findings) {
    Score score = new Score();
    score.add("run", faults, List.of(findings), 3, Duration.ofMinutes(1));
    return score.table();
  }

  @Test
  void countsCausesAndConsequencesApart() {
    String table =
        score(
            KILL,
            consequence(3, "stall", 2),
            consequence(2, "split-vote", 1),
            cause(1, "kill", "node-2", 3),
            cause(4, "pause", "node-1", 3),
            consequence(5, "straggler", 4));

    assertThat(table)
        .contains("| kill | 1 of 1 | 3.0 | 3.0 |", "injected fault: 1 of 2", "a cause: 2 of 3");
  }

  @Test
  void aFaultThatIsNamedOnlyAsAConsequenceIsMissed() {
    String table =
        score(
            List.of(fault("stall", true)),
            cause(1, "pause", "node-1", 3),
            consequence(2, "stall", 1));

    assertThat(table).contains("| stall | 0 of 1 |", "injected fault: 0 of 1", "a cause: 0 of 1");
  }

  @Test
  void aFaultWithoutEffectIsNoMiss() {
    assertThat(score(List.of(fault("poison", false))))
        .contains("| all | 0 of 0 |", "effect, left out: 1; findings about them, left out: 0");
  }

  @Test
  void aFaultWithoutEffectIsNoHit() {
    String table =
        score(
            List.of(fault("out-of-gas", false)),
            cause(1, "out-of-gas", "node-2", 3),
            consequence(2, "missed-quorum", 1));

    assertThat(table)
        .contains("| all | 0 of 0 |", "injected fault: 0 of 0", "a cause: 0 of 0")
        .contains("effect, left out: 1; findings about them, left out: 2");
  }

  @Test
  void showsReportedKindsApartFromInferredOnes() {
    String table =
        score(
            List.of(
                fault("kill", true),
                fault("pause", true),
                fault("stall", true),
                fault("cut", true)),
            cause(1, "kill", "node-2", 3),
            cause(2, "stall", "node-2", 1));

    assertThat(table)
        .contains("| all inferred by the backend | 1 of 2 | 3.0 |")
        .contains("| all reported by a node or inferred | 0 of 1 | – |")
        .contains("| all reported by a node | 1 of 1 | 1.0 |", "| all | 2 of 4 |");
  }

  @Test
  void anotherKindSubjectOrTimeIsAMissAndAWrongFinding() {
    String table =
        score(
            KILL,
            cause(1, "pause", "node-2", 3),
            cause(2, "kill", "node-1", 3),
            cause(3, "kill", "node-2", 23),
            cause(4, "kill", "node-2", -2));

    assertThat(table).contains("| kill | 0 of 1 |", "injected fault: 0 of 4");
  }

  @Test
  void countsEveryFindingOfARunWithoutFaults() {
    assertThat(score(List.of(), cause(1, "pause", "node-2", 3), consequence(2, "stall", 1)))
        .contains("Findings in 1 minutes without faults: 2");
  }
}
