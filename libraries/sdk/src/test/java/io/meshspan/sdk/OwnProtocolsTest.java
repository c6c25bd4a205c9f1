package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.api.FreePorts;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.examples.OwnGossip;
import io.meshspan.examples.OwnRaft;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The programs of docs/applications/guide/raft.md and gossip.md cause the findings that their pages
 * show. Both mostly wait, so Raft runs during the test of gossip.
 */
@Tag("process")
@Timeout(300) // s
@TestMethodOrder(MethodOrderer.MethodName.class)
final class OwnProtocolsTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Pattern SHOWN =
      Pattern.compile("\nCause +(?<sentence>.*)\n(?:.+\n)*?Finding .*: (?<kind>\\S+) \\(");

  private static final List<Process> processes = new ArrayList<>();
  private static Backend backend;
  @TempDir static Path logs;

  @BeforeAll
  static void startTheBackendAndRaft() throws IOException {
    backend = Backend.start(BackendConfig.onFreePorts());
    start(OwnRaft.class, "raft");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
    backend.close();
  }

  @Test
  void ownRaftGetsAFindingForASlowFollower() throws IOException {
    awaitFindingOf("guide/raft.md", "node-3");
  }

  @Test
  void ownGossipGetsAFindingForAStoppedMember() throws IOException {
    List<String> ports = Stream.generate(() -> "" + FreePorts.one()).distinct().limit(3).toList();
    start(OwnGossip.class, "first", ports.get(0), ports.get(1), ports.get(2));
    start(OwnGossip.class, "second", ports.get(1), ports.get(0), ports.get(2));
    Process third = start(OwnGossip.class, "third", ports.get(2), ports.get(0), ports.get(1));
    String stopped = "node-" + ports.get(2);
    for (String log : List.of("first", "second")) {
      await()
          .atMost(LIMIT)
          .untilAsserted(() -> assertThat(logs.resolve(log)).content().contains(stopped + " is"));
    }

    third.destroyForcibly();

    awaitFindingOf("gossip.md", stopped);
  }

  private static Process start(Class<?> program, String log, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeIf(key -> key.startsWith("OTEL_"));
    builder
        .environment()
        .put("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:" + backend.otlpHttpPort());
    Process process = builder.redirectOutput(logs.resolve(log).toFile()).start();
    processes.add(process);
    return process;
  }

  /** Waits for the kind and the sentence on a page, with any numbers. */
  private static void awaitFindingOf(String page, String node) throws IOException {
    Matcher shown =
        SHOWN.matcher(Files.readString(Path.of("..", "..", "docs", "applications", page)));
    assertThat(shown.find()).as("a finding in %s", page).isTrue();
    String expected = shown.group("kind") + ": " + withoutNumbers(shown.group("sentence"));
    await().atMost(LIMIT).untilAsserted(() -> assertThat(findingsAbout(node)).contains(expected));
  }

  private static List<String> findingsAbout(String node) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + backend.queryPort() + "/api/meshspan/findings");
    try (var answer = uri.toURL().openStream()) {
      return new ObjectMapper()
          .readTree(answer)
          .required("findings")
          .valueStream()
          .filter(each -> each.path("subjects").path(0).asText().equals(node))
          .map(
              each ->
                  each.path("kind").asText()
                      + ": "
                      + withoutNumbers(each.path("sentence").asText()))
          .toList();
    }
  }

  private static String withoutNumbers(String sentence) {
    return sentence.replaceAll("\\d+", "N");
  }
}
