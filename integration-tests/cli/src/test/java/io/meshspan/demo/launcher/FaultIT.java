package io.meshspan.demo.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.cli.CommandOutput;
import io.meshspan.cli.MeshspanProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Injected faults are visible in the traces, and end in time. */
final class FaultIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration SEEN_WITHIN = Duration.ofSeconds(60);
  private static final Pattern KILLED = Pattern.compile("Fault 6: kill (node-\\d)");
  private static final Pattern LEADER = Pattern.compile("leader (node-\\d)");

  private final int offset = MeshspanProcess.freePortOffset();
  private final DemoApi api = new DemoApi(offset);
  @TempDir Path folder;

  @Test
  @DisabledOnOs(
      value = OS.WINDOWS,
      disabledReason =
          "Windows does not show the arguments of processes, by which nodes are found.")
  @Tag("soak")
  void showsEachFaultAndRecovers() throws Exception {
    Path timetable =
        Files.writeString(
            folder.resolve("timetable"),
            """
            # whether links have been measured by then or not
            1s drop node-1--node-2 share 0.8 for 50s
            """);
    try (MeshspanProcess demo =
        MeshspanProcess.start(
            "demo",
            "--nodes",
            "3",
            "--metrics",
            "--data",
            folder.toString(),
            "--port-offset",
            "" + offset,
            "--faults",
            timetable.toString())) {
      demo.awaitOut("3/3 nodes up · leader");
      demo.awaitOut("Fault 1: drop node-1--node-2");
      assertThat(fault("list")).contains("Fault 1: drop node-1--node-2 with share 0.8");
      awaitAnomaly("link_loss", "node-1->node-2");

      assertThat(fault("start", "cut", "node-2--node-3", "--for", "60s")).contains("Fault 2: cut");
      awaitAnomaly("link_down", "node-2->node-3");
      assertThat(fault("stop", "2")).contains("Fault 2 has ended");
      assertThat(fault("start", "pause", "node-3", "--for", "60s"))
          .contains("Fault 3: pause node-3");
      awaitAnomaly("peer_lost", "node-3");
      assertThat(fault("stop", "3")).contains("Fault 3 has ended");

      assertThat(fault("start", "kill", "node-2", "--for", "60s")).contains("Fault 4: kill node-2");
      awaitAnomaly("peer_lost", "node-2");
      assertThat(fault("stop", "4")).contains("Fault 4 has ended");
      demo.awaitOut("node-2 was restarted as pid");
      demo.awaitOut("Fault 1 has ended"); // ends by itself after its duration
      await().atMost(MeshspanProcess.PATIENCE).until(() -> lastLine(demo).startsWith("3/3 nodes"));
      assertThat(fault("list")).contains("No active faults.");

      assertThat(fault("start", "delay", "node-1--node-3", "--by", "400ms", "--for", "30s"))
          .contains("by 400 ms");
      awaitAnomaly("link_rtt", "node-1->node-3");
      assertThat(fault("stop")).contains("Fault 5 has ended");
      theLogSaysWhatWasWrongAndWhen();

      // By now, nodes have performed all operations; only the identities remain.
      new EverySpan(api).hasAllRequiredAttributes();
      GuideQuestions questions = new GuideQuestions(api);
      questions.haveResults();
      questions.haveResultsWithCurl();
      new GuideNumbers(api, 3).haveValues();
      anotherNodeLeadsWhenTheLeaderIsKilled(demo);
      ProcessHandle identity =
          MeshspanProcess.processesBelow(folder).stream()
              .filter(process -> List.of(process.info().arguments().get()).contains("identity"))
              .findFirst()
              .orElseThrow();
      identity.destroyForcibly();
      demo.awaitOut("identity (pid " + identity.pid() + ") has ended");
      demo.awaitOut("identity was restarted as pid");
    }
    assertThat(MeshspanProcess.processesBelow(folder)).isEmpty();
  }

  private void anotherNodeLeadsWhenTheLeaderIsKilled(MeshspanProcess demo) {
    Matcher killed = KILLED.matcher(fault("start", "kill", "leader", "--for", "60s"));
    assertThat(killed.find()).isTrue();
    await()
        .atMost(MeshspanProcess.PATIENCE)
        .until(
            () -> {
              Matcher leader = LEADER.matcher(lastLine(demo));
              return leader.find() && !leader.group(1).equals(killed.group(1));
            });
  }

  @Test
  void reportsUnknownServicesWithExistingOnes() throws Exception {
    assertThat(fault("start", "kill", "node-1"))
        .contains("No running demo found with --port-offset " + offset);
    assertThat(fault("start", "dely", "node-1--node-2")).contains("did you mean delay?");
    assertThat(fault("start", "kill")).contains("TARGET");
    assertThat(fault("start", "delay", "node-1--node-2", "--by", "soon"))
        .contains("\"soon\" is not a time like 200ms or 2s");
    assertThat(fault()).contains("missing command: list, start or stop");
    Path timetable =
        Files.writeString(folder.resolve("t"), "30s pause node-1\n\nnow kill node-1\n");
    CommandOutput demo = CommandOutput.of("demo", "--faults", timetable.toString());
    assertThat(demo.exitCode()).isNotZero();
    assertThat(demo.err()).contains(timetable + " line 3").contains("not a time like 90s");
  }

  private String fault(String... arguments) {
    List<String> all = new ArrayList<>(List.of("fault"));
    all.addAll(List.of(arguments));
    if (arguments.length > 0) {
      all.addAll(List.of("--port-offset", "" + offset));
    }
    return CommandOutput.of(all.toArray(String[]::new)).text();
  }

  private static String lastLine(MeshspanProcess demo) {
    return demo.out().lines().reduce("", (first, second) -> second);
  }

  /** A node's cycle has detected it since the last fault began. */
  private void awaitAnomaly(String kind, String subject) throws IOException, InterruptedException {
    try {
      await()
          .atMost(SEEN_WITHIN)
          .pollInterval(Duration.ofMillis(500))
          .until(() -> anomaliesSince(lastBegin()).contains(kind + " " + subject));
    } catch (ConditionTimeoutException e) {
      String observer = subject.contains("->") ? subject.replaceAll("->.*", "") : "node-1";
      throw new AssertionError(
          kind
              + " "
              + subject
              + " is in no trace, but "
              + anomaliesSince(lastBegin())
              + ". The end of "
              + log(observer)
              + ":\n"
              + endOf(log(observer)),
          e);
    }
  }

  private Path log(String node) {
    return folder.resolve(node).resolve("node.log");
  }

  /** The nodes' output of the last minutes, for the build log. */
  private static String endOf(Path log) throws IOException {
    List<String> lines = Files.readAllLines(log);
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 150), lines.size()));
  }

  private List<String> anomaliesSince(Instant begin) throws IOException, InterruptedException {
    List<String> found = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      for (JsonNode trace : api.traces("node-" + i, "mape_k.analyze")) {
        for (JsonNode span : trace.path("spans")) {
          for (JsonNode log : span.path("logs")) {
            if (log.path("timestamp").asLong() / 1_000 >= begin.toEpochMilli()) {
              found.add(
                  field(log, "mape_k.anomaly.kind") + " " + field(log, "mape_k.anomaly.subject"));
            }
          }
        }
      }
    }
    return found;
  }

  private static String field(JsonNode log, String key) {
    for (JsonNode field : log.path("fields")) {
      if (field.path("key").asText().equals(key)) {
        return field.path("value").asText();
      }
    }
    return "";
  }

  private Instant lastBegin() throws IOException {
    return events().stream()
        .filter(event -> event.path("event").asText().equals("begin"))
        .map(event -> Instant.parse(event.path("at").asText()))
        .reduce((first, second) -> second)
        .orElseThrow();
  }

  private List<JsonNode> events() throws IOException {
    List<JsonNode> events = new ArrayList<>();
    for (String line : Files.readAllLines(folder.resolve("faults.jsonl"))) {
      events.add(JSON.readTree(line));
    }
    return events;
  }

  private void theLogSaysWhatWasWrongAndWhen() throws IOException {
    assertThat(events())
        .extracting(
            event ->
                event.path("event").asText()
                    + " "
                    + event.path("fault").asInt()
                    + " "
                    + event.path("kind").asText()
                    + " "
                    + event.path("target").asText())
        .containsExactlyInAnyOrder(
            "begin 1 drop node-1--node-2",
            "end 1 drop node-1--node-2",
            "begin 2 cut node-2--node-3",
            "end 2 cut node-2--node-3",
            "begin 3 pause node-3",
            "end 3 pause node-3",
            "begin 4 kill node-2",
            "end 4 kill node-2",
            "begin 5 delay node-1--node-3",
            "end 5 delay node-1--node-3");
    assertThat(events()).extracting(event -> Instant.parse(event.path("at").asText())).isSorted();
  }
}
