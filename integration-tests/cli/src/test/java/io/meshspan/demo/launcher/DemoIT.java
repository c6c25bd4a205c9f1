package io.meshspan.demo.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.cli.MeshspanProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code meshspan demo} with real nodes, kills a node, and kills the demo. */
@DisabledOnOs(
    value = OS.WINDOWS,
    disabledReason = "Windows does not show the arguments of processes, by which nodes are found.")
@Tag("cluster")
final class DemoIT {
  private static final Pattern LEADER =
      Pattern.compile("leader (node-\\d) \\(pid (\\d+)\\) in term (\\d+)");

  private final int offset = MeshspanProcess.freePortOffset();
  private final DemoApi api = new DemoApi(offset);
  @TempDir Path folder;

  private record Leader(String node, long pid, long term) {}

  private MeshspanProcess demo() {
    return MeshspanProcess.start(
        "demo", "--nodes", "3", "--data", folder.toString(), "--port-offset", "" + offset);
  }

  @Test
  void namesAKilledLeaderAndShowsTheElection() throws Exception {
    try (MeshspanProcess demo = demo()) {
      demo.awaitOut("3/3 nodes up · leader");
      assertThat(demo.out())
          .contains("http://localhost:" + (16_686 + offset) + "/traces?operation=");
      await()
          .atMost(MeshspanProcess.PATIENCE)
          .until(() -> textsOf(api.get("/api/services").path("data")).size() == 3);

      // The diagnosis gives a new node 15 s to settle.
      await()
          .atMost(MeshspanProcess.PATIENCE)
          .pollInterval(Duration.ofMillis(500))
          .until(this::allNodesHaveSettled);

      Leader killed = lastLeader(demo).orElseThrow();
      ProcessHandle.of(killed.pid()).orElseThrow().destroyForcibly();

      await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> electionsWon().stream().anyMatch(e -> e.term() > killed.term()));
      Leader next =
          electionsWon().stream().max(Comparator.comparingLong(Leader::term)).orElseThrow();
      assertThat(next.node()).isNotEqualTo(killed.node());
      demo.awaitOut(killed.node() + " was restarted as pid");
      await()
          .atMost(MeshspanProcess.PATIENCE)
          .untilAsserted(() -> assertThat(findings()).contains("kill " + killed.node()));
      assertThat(findings()).filteredOn(each -> each.startsWith("kill ")).hasSize(1);

      assertThat(MeshspanProcess.processesBelow(folder)).as("nodes, identity").hasSize(4);
      demo.terminate();
      assertThat(demo.err()).isEmpty();
      assertThat(MeshspanProcess.processesBelow(folder)).isEmpty();
      assertThat(Files.readString(folder.resolve("node-1").resolve("node.log"))).isNotEmpty();
    }
  }

  @Test
  void killedDemoLeavesNoProcesses() throws Exception {
    try (MeshspanProcess demo = demo()) {
      await()
          .atMost(MeshspanProcess.PATIENCE)
          .until(() -> MeshspanProcess.processesBelow(folder).size() == 4);
      demo.awaitOut("/3 nodes up");

      demo.process().destroyForcibly().waitFor(); // SIGKILL, so that the demo cannot clean up

      await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> MeshspanProcess.processesBelow(folder).isEmpty());
    }
  }

  @Test
  @Tag("soak")
  void endsAfterItsTime() throws Exception {
    try (MeshspanProcess demo =
        MeshspanProcess.startIn(
            folder,
            Map.of(),
            "demo",
            "--nodes",
            "3",
            "--for",
            "3s",
            "--port-offset",
            "" + offset)) {
      assertThat(demo.awaitEnd()).as(demo.err()).isZero();
      assertThat(demo.out()).contains("Stopping: ");
      assertThat(MeshspanProcess.processesBelow(folder)).isEmpty();
      Matcher data = Pattern.compile("Node logs +(\\S+)/node-1/").matcher(demo.out());
      assertThat(data.find()).isTrue();
      assertThat(Path.of(data.group(1))).as("a temporary folder is removed").doesNotExist();
    }
  }

  private boolean allNodesHaveSettled() throws IOException, InterruptedException {
    for (int i = 1; i <= 3; i++) {
      LongSummaryStatistics micros =
          api.traces("node-" + i, "mape_k.analyze").findValues("startTime").stream()
              .mapToLong(JsonNode::asLong)
              .summaryStatistics();
      if (micros.getCount() == 0 || micros.getMax() - micros.getMin() < 15_000_000) {
        return false;
      }
    }
    return true;
  }

  /** The kind and the subjects of each finding. */
  private List<String> findings() throws IOException, InterruptedException {
    return api.get("/api/meshspan/findings")
        .path("findings")
        .valueStream()
        .map(
            each ->
                each.path("kind").asText() + " " + String.join(",", textsOf(each.path("subjects"))))
        .toList();
  }

  private static Optional<Leader> lastLeader(MeshspanProcess demo) {
    return LEADER
        .matcher(demo.out())
        .results()
        .map(m -> new Leader(m.group(1), Long.parseLong(m.group(2)), Long.parseLong(m.group(3))))
        .reduce((first, second) -> second);
  }

  /** The winners of the elections by term, from Jaeger's API. */
  private List<Leader> electionsWon() throws IOException, InterruptedException {
    List<Leader> won = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      for (JsonNode trace : api.traces("node-" + i, "raft.leader_election")) {
        for (JsonNode span : trace.path("spans")) {
          if ("won".equals(DemoApi.tag(span, "raft.election.outcome"))) {
            won.add(
                new Leader(
                    DemoApi.tag(span, "raft.candidate.id"),
                    0,
                    Long.parseLong(DemoApi.tag(span, "raft.term"))));
          }
        }
      }
    }
    return won;
  }

  private static List<String> textsOf(JsonNode array) {
    List<String> texts = new ArrayList<>();
    array.forEach(element -> texts.add(element.asText()));
    return texts;
  }
}
