package io.meshspan.demo.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.cli.CommandOutput;
import io.meshspan.cli.MeshspanProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code meshspan demo kafka}, with Kafka from the user's cache or Maven Central. */
final class KafkaDemoIT {
  private static final Pattern KILLED = Pattern.compile("Fault 3: kill (kafka-\\d)");
  private static final Pattern FOLDER = Pattern.compile("Broker logs +(.+)/kafka-1/server\\.log");

  /** Covers the download of Kafka. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final int offset = MeshspanProcess.freePortOffset();
  private final DemoApi api = new DemoApi(offset);

  @Test
  void kafkasServerIsNotInTheCommandsJar() throws IOException {
    try (JarFile jar = new JarFile(MeshspanProcess.JAR.toFile())) {
      assertThat(jar.stream().filter(entry -> entry.getName().startsWith("kafka/server/")))
          .isEmpty();
    }
  }

  @Test
  @Tag("cluster")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot pause a process.")
  void breaksConsumersNamesAKilledALockedAndAPausedBrokerAndLeavesNothingBehind() throws Exception {
    try (MeshspanProcess demo =
        MeshspanProcess.start("demo", "kafka", "--port-offset", "" + offset)) {
      eventually(() -> demo.out().contains("The producer sends") || !demo.process().isAlive());
      demo.awaitOut("meshspan-agent.jar=endpoint=http://127.0.0.1:" + (4_318 + offset));
      demo.awaitOut("The producer sends to the topic orders (partitions: 6).");
      eventually(() -> !api.spans("replication.commit").isEmpty() && !sends().isEmpty());
      assertThat(DemoApi.tag(sends().get(0), "kafka.offset")).matches("[0-9]+");
      assertThat(fault("list")).contains("partition").doesNotContain("out-of-gas");
      for (String unsupported : List.of("drop", "slow-disk")) {
        assertThat(fault("start", unsupported, "kafka-1"))
            .contains("there are kill, pause, delay, cut, partition, stuck-partition, slow-group,");
      }
      assertThat(fault("start", "slow-grop", "billing")).contains("did you mean slow-group?");
      assertThat(fault("start", "slow-group", "biling"))
          .contains("slow-group needs the consumer group billing or shipping, not biling.");
      assertThat(fault("start", "open-transaction", "leader"))
          .contains("open-transaction needs the topic orders, not leader.");
      // The diagnosis gives a node 15 s to settle, and each broker reports once a second.
      eventually(() -> api.spans("replication.status").size() >= 3 * 16);
      eventually(
          () -> has("consumer_group.status", "billing", "consumer_group.protocol", "classic"));
      eventually(
          () -> has("consumer_group.status", "shipping", "consumer_group.protocol", "consumer"));
      assertThat(findings()).isEmpty();
      breakConsumers();

      String killed = group(KILLED, fault("start", "kill", "leader", "--for", "10m"));
      eventually(() -> findings().contains("kill " + killed));
      assertThat(fault("stop")).contains("Fault 3 has ended");
      demo.awaitOut(killed + " was restarted as pid");
      awaitRestart(demo);
      lockDirectory(demo, killed);

      String paused = killed.equals("kafka-1") ? "kafka-2" : "kafka-1";
      assertThat(fault("start", "pause", paused, "--for", "10m")).contains("Fault 5: pause");
      eventually(() -> findings().contains("pause " + paused));
      assertThat(findings())
          .filteredOn(finding -> finding.matches("(kill|pause|cut|partition) .*"))
          .containsOnly("kill " + killed, "pause " + paused);

      List<ProcessHandle> children = demo.process().descendants().toList();
      demo.terminate();
      eventually(() -> children.stream().noneMatch(ProcessHandle::isAlive));
      assertThat(Path.of(group(FOLDER, demo.out()))).doesNotExist();
    }
  }

  @Test
  @Tag("cluster")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows does not show a process's arguments.")
  void noProcessSurvivesAKilledDemo(@TempDir Path folder) throws Exception {
    try (MeshspanProcess demo =
        MeshspanProcess.startIn(folder, Map.of(), "demo", "kafka", "--port-offset", "" + offset)) {
      eventually(
          () ->
              demo.process()
                      .children()
                      .filter(
                          child -> child.info().commandLine().orElse("").contains("kafka.Kafka "))
                      .count()
                  == 3);
      List<ProcessHandle> children = demo.process().descendants().toList();
      try {
        demo.process().destroyForcibly();
        eventually(() -> children.stream().allMatch(child -> child.info().command().isEmpty()));
      } finally {
        children.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  private void lockDirectory(MeshspanProcess demo, String broker) {
    assertThat(fault("start", "locked-directory", broker, "--for", "10m")).contains("Fault 4:");
    eventually(
        () ->
            api.get("/api/meshspan/findings")
                .required("findings")
                .valueStream()
                .filter(finding -> summaryOf(finding).equals("failed-start " + broker))
                .anyMatch(finding -> finding.toString().contains("Failed to acquire lock")));
    assertThat(fault("stop")).contains("Fault 4 has ended");
    awaitRestart(demo);
  }

  private static void awaitRestart(MeshspanProcess demo) {
    eventually(
        () -> {
          String out = demo.out();
          return out.lastIndexOf("3/3 brokers up") > out.lastIndexOf("was restarted");
        });
  }

  /** Checks only the spans, since the findings take minutes. */
  private void breakConsumers() throws IOException, InterruptedException {
    assertThat(fault("start", "stuck-partition", "billing"))
        .containsPattern("ends in (29\\d|300) s");
    assertThat(fault("start", "empty-group", "shipping")).contains("takes up to 3 minutes");
    eventually(() -> failedRecords().size() >= 3);
    assertThat(failedRecords().stream().distinct()).singleElement().asString().startsWith("4@");
    eventually(
        () -> has("consumer_group.member_change", "shipping", "consumer_group.member_count", "0"));
    assertThat(fault("stop")).contains("Fault 1 has ended", "Fault 2 has ended");
  }

  /** Partition and offset of each failed attempt, such as {@code 4@17}. */
  private List<String> failedRecords() throws IOException, InterruptedException {
    return api.traces("billing", "process%20orders").findValues("spans").stream()
        .map(spans -> spans.get(0))
        .filter(span -> !DemoApi.tag(span, "error.type").isEmpty())
        .map(
            span ->
                DemoApi.tag(span, "messaging.destination.partition.id")
                    + "@"
                    + DemoApi.tag(span, "kafka.offset"))
        .toList();
  }

  private boolean has(String operation, String group, String attribute, String value)
      throws IOException, InterruptedException {
    return api.spans(operation).stream()
        .filter(span -> DemoApi.tag(span, "messaging.consumer.group.name").equals(group))
        .anyMatch(span -> DemoApi.tag(span, attribute).equals(value));
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).until(condition);
  }

  private static String group(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    assertThat(found.find()).as(text).isTrue();
    return found.group(1);
  }

  private List<JsonNode> sends() throws IOException, InterruptedException {
    return api.traces("order-producer", "send%20orders").findValues("spans").stream()
        .map(spans -> spans.get(0))
        .toList();
  }

  /** Such as {@code kill kafka-2}. */
  private List<String> findings() throws IOException, InterruptedException {
    List<String> findings = new ArrayList<>();
    for (JsonNode finding : api.get("/api/meshspan/findings").required("findings")) {
      findings.add(summaryOf(finding));
    }
    return findings;
  }

  private static String summaryOf(JsonNode finding) {
    return finding.path("kind").asText() + " " + finding.at("/about/0/names/0").asText();
  }

  private String fault(String... arguments) {
    List<String> command = new ArrayList<>(List.of("fault"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--port-offset", "" + offset));
    return CommandOutput.of(command.toArray(String[]::new)).text();
  }
}
