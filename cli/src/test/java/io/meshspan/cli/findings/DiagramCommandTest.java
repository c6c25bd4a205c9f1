package io.meshspan.cli.findings;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.RaftRole;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.CommandOutput;
import io.meshspan.testing.MeshspanExtension;
import io.opentelemetry.api.trace.SpanKind;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A test of two replicas has failed: b has applied another entry 30 than a sent. */
@Tag("slow")
final class DiagramCommandTest {
  private static final String MESSAGE =
      "a → b  log replicate: entries count 1, log index 30 (sent 5.0 ms earlier)";

  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();
  private long millis;
  private String failure;
  private String file;

  @BeforeEach
  void failATest() {
    spans.useClock(() -> millis, MILLISECONDS);
    Meshspan a = spans.node("a").start();
    Meshspan b = spans.node("b").start();
    for (int index = 1; index <= 40; index++) {
      millis = 500L * index;
      a.raft().status(1, RaftRole.LEADER).leaderId("a").close();
      b.raft().status(1, RaftRole.FOLLOWER).leaderId("a").close();
      try (var call = a.raft().logReplication("b").entriesCount(1).logIndex(index)) {
        millis += 5;
        b.raft().continuing(call.trace()).as(SpanKind.SERVER).logReplication("b").close();
      }
      a.raft().commitEntries(1, index).stateHash("h" + index).close();
      b.raft().commitEntries(1, index).stateHash((index < 30 ? "h" : "x") + index).close();
    }
    failure = catchThrowable(() -> assertThat(spans).raft().satisfiesInvariants()).getMessage();
    file = pathAfter("Spans:");
  }

  private String pathAfter(String label) {
    return failure
        .lines()
        .filter(it -> it.startsWith(label))
        .findFirst()
        .orElseThrow()
        .substring(label.length())
        .strip();
  }

  private static CommandOutput diagram(String... arguments) {
    return CommandOutput.of(
        Stream.concat(Stream.of("diagram"), Stream.of(arguments)).toArray(String[]::new));
  }

  private static List<String> conflictsIn(String text) {
    return text.lines().filter(it -> it.startsWith("!")).map(it -> it.substring(16)).toList();
  }

  @Test
  void theFailedTestAndTheIncidentOfItsSpansMarkTheSameConflict() throws IOException {
    String ofTest = Files.readString(Path.of(pathAfter("As text:")));
    String ofIncident = diagram("--incident=1", file).out();

    assertThat(CommandOutput.of("findings", file).out())
        .contains("meshspan diagram --incident 1 FILE...");
    assertThat(List.of(ofTest, ofIncident))
        .allSatisfy(
            it -> assertThat(it).contains(MESSAGE, "a is: leader").doesNotContain("index 31"));
    assertThat(conflictsIn(ofIncident))
        .hasSize(2)
        .isEqualTo(conflictsIn(ofTest))
        .last()
        .asString()
        .contains("state hash x30");
    assertThat(Path.of(URI.create(pathAfter("Diagram:")))).content().contains("state hash x30");
  }

  @Test
  void aTimeAndAFilterSelectRows() {
    String second =
        diagram("--since=2000-01-01T00:00:15Z", "--until=2000-01-01T00:00:15.400Z", file).out();

    assertThat(second).contains(MESSAGE, "b is: follower").doesNotContain("index 29", "index 31");
    assertThat(diagram("--filter={ span.raft.commit.index = 7 }", file).out())
        .contains("commit index 7", "is now: leader")
        .doesNotContain("log replicate", "index 8");
    assertThat(diagram("--family=crdt", file).out()).contains("No protocol spans match.");
  }

  @Test
  void writesMermaidOrOneHtmlFile(@TempDir Path folder) {
    Path html = folder.resolve("diagram.html");

    assertThat(diagram("--incident=1", "--mermaid", file).out())
        .startsWith("sequenceDiagram")
        .contains("n0->>n1: ");
    assertThat(diagram("--incident=1", "--html=" + html, file).out()).contains("Written to");
    assertThat(html).content().contains("state hash x30").doesNotContain(" src=", "import ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --incident=9   | There is no incident 9
          --family=rfat  | There is no family "rfat"
          --cluster=eu   | There is no cluster "eu"
          --filter={     | invalid TraceQL query
          --limit=0      | must be from 1 to 5000
          --html=.       | cannot write .
          """)
  void aMistakeIsNoEmptyDiagram(String argument, String message) {
    assertThat(diagram(argument, file).err()).contains(message);
  }

  @Test
  void aBackendGivesTheSameRowsToTheCommandAndToMcp() throws Exception {
    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      String url = "http://127.0.0.1:" + backend.queryPort();
      CommandOutput.of("import", "--endpoint=http://127.0.0.1:" + backend.otlpHttpPort(), file);
      String call =
          """
          {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "diagram",
           "arguments": {"start": "2000-01-01T00:00:15Z", "end": "2000-01-01T00:00:16Z"}}}\
          """;
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(url + "/mcp"))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(call))
              .build();

      assertThat(
              diagram(
                      "--endpoint=" + url,
                      "--since=2000-01-01T00:00:15Z",
                      "--until=2000-01-01T00:00:16Z")
                  .out())
          .contains(MESSAGE);
      assertThat(
              HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body())
          .contains(MESSAGE);
      assertThat(diagram("--endpoint=" + url).out()).contains("No protocol spans match.");
    }
  }
}
