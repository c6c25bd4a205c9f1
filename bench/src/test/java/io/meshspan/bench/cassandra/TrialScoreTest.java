package io.meshspan.bench.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrialScoreTest {
  private static final Trial TRIAL =
      new Trial(
          CassandraFault.TWO_DOWN,
          List.of(new ExpectedFinding("kill", "a"), new ExpectedFinding("lost-quorum", "dc1")),
          Instant.ofEpochSecond(10),
          Instant.ofEpochSecond(12),
          Instant.ofEpochSecond(40));

  private final JsonNode lostQuorum = finding("lost-quorum", "dc1", 19).put("cause", 1);

  @Test
  void countsFromTheOnsetToTheLastExpectedFinding() {
    assertThat(score(finding("kill", "a", 14), lostQuorum))
        .contains("| 7.0 s |", "Named: 1 of 1. Within 10 s: 1.", "Other findings: 0");
  }

  @Test
  void listsAFindingAboutAnotherNodeWithItsConfidence() {
    assertThat(score(finding("kill", "b", 14), lostQuorum))
        .contains("MISSED", "during two-down: kill b (likely)");
  }

  @Test
  void findingsThatAreEarlyLateWithdrawnOrConsequencesNameNoFault() {
    assertThat(
            score(
                finding("kill", "a", 9),
                finding("kill", "a", 41),
                finding("kill", "a", 14).put("withdrawn", true),
                finding("kill", "a", 14).put("cause", 1),
                lostQuorum))
        .contains("Named: 0 of 1", "Other findings: 4");
  }

  private static String score(JsonNode... findings) {
    return new TrialScore(List.of(TRIAL), List.of(findings), Map.of(2L, Set.of("likely"))).text();
  }

  private static ObjectNode finding(String kind, String subject, int second) {
    ObjectNode finding = JsonNodeFactory.instance.objectNode();
    finding.putArray("subjects").add(subject);
    return finding
        .put("kind", kind)
        .put("id", 2)
        .put("foundAt", Instant.ofEpochSecond(second).toString());
  }
}
