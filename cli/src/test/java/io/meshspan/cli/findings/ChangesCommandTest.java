package io.meshspan.cli.findings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.CommandOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** web becomes slow at 14:15:00 UTC, after 100 s. */
@Tag("slow")
final class ChangesCommandTest {
  private static final String LINE = "slower    web: GET /: 10 ms → ";

  private String file;

  @BeforeEach
  void writeSpans(@TempDir Path folder) throws IOException {
    file = Files.write(folder.resolve("web.jsonl"), spans("GET /", 0, 1)).toString();
  }

  private static List<String> spans(String name, int from, int firstId) {
    List<String> lines = new ArrayList<>();
    for (int second = from; second < 150; second++) {
      lines.add(
          """
          {"resourceSpans": [{"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "web"}}]},
           "scopeSpans": [{"spans": [{"traceId": "%032x", "spanId": "%<016x", "name": "%s", "kind": 2,
            "startTimeUnixNano": "%d000000000", "endTimeUnixNano": "%<d%s000000"}]}]}]}
          """
              .formatted(
                  second + firstId, name, 1_790_000_000L + second, second < 100 ? "010" : "900"));
    }
    return lines;
  }

  private CommandOutput changes(String arguments) {
    return CommandOutput.of(("changes " + arguments + " " + file).split(" +", -1));
  }

  @Test
  void allUnfoldsWhatTheSummaryLeavesOut() throws IOException {
    Files.write(Path.of(file), spans("GET /export", 100, 1000), StandardOpenOption.APPEND);

    assertThat(changes("").out())
        .contains(LINE, "1 more line with --all.")
        .doesNotContain("/export");
    assertThat(changes("--all").out()).contains(LINE, "GET /export, 50 times");
  }

  @Test
  void listsTheChangesOfAFileOrOfATimeInIt() {
    assertThat(changes("").out()).contains(LINE).doesNotContain("Unchanged");
    assertThat(changes("--since=2026-09-21T14:14:50Z").out())
        .contains(LINE, "with the 90 s before");
    assertThat(changes("--until=2026-09-21T14:14:55Z").out()).contains("Nothing has changed.");
  }

  @Test
  void printsAnIncidentAsAPromptOrAsJson() throws IOException {
    assertThat(CommandOutput.of("findings", file).out()).contains("meshspan changes --incident 1");
    assertThat(changes("--incident=1 --prompt").out())
        .contains("Alert: Slow service", LINE, "Lines:");
    assertThat(
            new ObjectMapper()
                .readTree(changes("--incident=1 --json").out())
                .at("/changes/0/type")
                .asText())
        .isEqualTo("slower");
  }

  @Test
  void asksABackend() {
    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      String url = "--endpoint=http://127.0.0.1:" + backend.queryPort();
      CommandOutput.of("import", "--endpoint=http://127.0.0.1:" + backend.otlpHttpPort(), file);

      assertThat(
              CommandOutput.of(
                      "changes",
                      url,
                      "--since=2026-09-21T14:14:50Z",
                      "--until=2026-09-21T14:15:50Z")
                  .out())
          .contains(LINE);
      assertThat(CommandOutput.of("changes", url, "--service=wbe").err())
          .contains("Choose from: web");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --json --prompt         | choose one
          --incident=1 --since=1h | an incident has its own time
          --since=1h --until=2h   | --since must be before --until
          --since=1m              | The spans are from 2026-09-21T14:13:20Z
          --incident=7            | There is no incident 7
          --service=wbe           | Choose from: web
          --cluster=eu            | There is no cluster "eu"
          """)
  void aMistakeIsExplained(String arguments, String message) {
    CommandOutput output = changes(arguments);

    assertThat(output.exitCode()).isNotZero();
    assertThat(output.err()).contains(message);
  }
}
