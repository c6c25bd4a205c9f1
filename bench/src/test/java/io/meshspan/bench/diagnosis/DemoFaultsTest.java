package io.meshspan.bench.diagnosis;

import static io.meshspan.bench.faults.TestFindings.at;
import static io.meshspan.bench.faults.TestFindings.finding;
import static io.meshspan.bench.faults.TestFindings.score;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.bench.faults.Timetable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DemoFaultsTest {
  @TempDir Path folder;
  private final List<String> lines = new ArrayList<>();

  /** Logs a fault of ten seconds. */
  private void log(String kind, String target, int second, boolean hadEffect) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("fault", lines.size());
    json.put("kind", kind).put("target", target);
    lines.add(json.put("at", at(second).toString()).toString());
    lines.add(json.put("at", at(second + 10).toString()).put("effect", hadEffect).toString());
  }

  private Timetable read() throws IOException {
    return DemoFaults.read(Files.write(folder.resolve("faults.jsonl"), lines), 3, at(0), at(100));
  }

  @Test
  void showsReportedKindsApartFromInferredOnes() throws IOException {
    List.of("kill", "pause", "stall", "cut").forEach(kind -> log(kind, "a", 10, true));

    assertThat(
            score(
                read(),
                finding("kill", "a", 32),
                finding("pause", "a", 33),
                finding("stall", "a", 11)))
        .contains("| all inferred by the backend | 1 | 0 | 1 | 22.0")
        .contains("| all reported by a node or inferred | 0 | 0 | 1 |")
        .contains("| all reported by a node | 1 | 0 | 0 | 1.0");
  }

  @Test
  void aFaultWithoutEffectIsNeitherHitNorMiss() throws IOException {
    log("poison", "a", 10, false);
    log("out-of-gas", "a", 10, false);

    assertThat(
            score(read(), finding("poison", "a", 13), finding("stall", "a", 14).put("cause", 13)))
        .contains("| all | 0 | 0 | 0 |", "effect, left out: 2", "them, left out: 2");
  }

  @Test
  void leavesOutAFaultWhoseTimeTheRunCutShort() throws IOException {
    log("kill", "a", 80, true);

    assertThat(score(read(), finding("kill", "a", 83)))
        .contains("| all | 0 | 0 | 0 |", "False alerts: 0");
  }

  @Test
  void theOtherNodesNameOnlyAPartition() throws IOException {
    log("partition", "a,b", 10, true);
    log("kill", "a,b", 10, true);

    assertThat(score(read(), finding("partition", "c", 13), finding("kill", "c", 14)))
        .contains("| partition | 1 | 0 | 0 |", "| kill | 0 | 0 | 1 |");
  }
}
