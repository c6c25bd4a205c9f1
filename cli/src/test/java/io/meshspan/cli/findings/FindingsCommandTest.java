package io.meshspan.cli.findings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.CommandOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class FindingsCommandTest {
  @TempDir Path folder;

  /** Two replicas send a span a second; the second one stops after a minute. */
  private Path recording() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 180; i++) {
      int second = i < 120 ? i / 2 : i - 60;
      lines.add(
          """
          {"resourceSpans": [{"resource": {"attributes": [
            {"key": "service.name", "value": {"stringValue": "etcd"}},
            {"key": "service.instance.id", "value": {"stringValue": "n%d"}}]},
           "scopeSpans": [{"spans": [{"traceId": "%032x", "spanId": "%<016x", "name": "Range",
            "startTimeUnixNano": "%d000000000", "endTimeUnixNano": "%<d000000000"}]}]}]}
          """
              .formatted(i < 120 ? 1 + i % 2 : 1, i + 1, 1_790_000_000L + second));
    }
    Collections.reverse(lines);
    return Files.write(folder.resolve("spans.jsonl"), lines);
  }

  @Test
  void diagnosesAFileInAnyOrder() throws IOException {
    CommandOutput output = CommandOutput.of("findings", "--verbose", recording().toString());

    assertThat(output.exitCode()).isZero();
    assertThat(output.out())
        .contains(
            "silent (likely, open)",
            "etcd n2 sends no spans",
            "Range on etcd n2: trace %032x".formatted(120),
            "1 incident, 1 open.");
  }

  @Test
  void selectsIncidentsByTimeAlsoInJson() throws IOException {
    String file = recording().toString();

    assertThat(CommandOutput.of("findings", "--open", "--since=1h", file).out().lines())
        .map(line -> line.split(" ", 2)[0])
        .startsWith("WARNING", "Cause", "Next", "", "1");
    assertThat(
            new ObjectMapper()
                .readTree(CommandOutput.of("findings", "--open", "--json", file).out()))
        .hasSize(1);
    assertThat(CommandOutput.of("findings", "--since=yesterday", file).err())
        .contains("--since", "neither a duration like 30m");
    assertThat(CommandOutput.of("findings", "--since=2999-01-01", file).err())
        .contains("is in the future");
    assertThat(CommandOutput.of("findings", "--watch", "--open").exitCode()).isEqualTo(2);
  }

  @Test
  void aTimeOfDayIsTheLastOneInTheLocalZone() {
    Instant now = Instant.parse("2030-01-31T00:30:00Z");
    SinceConverter since = new SinceConverter(Clock.fixed(now, ZoneId.of("Europe/Berlin")));

    assertThat(List.of("1:10", "02:10", "1h30m", "2030-01-30", "2030-01-30 02:10Z"))
        .map(text -> since.convert(text).toString())
        .containsExactly(
            "2030-01-31T00:10:00Z",
            "2030-01-30T01:10:00Z",
            "2030-01-30T23:00:00Z",
            "2030-01-29T23:00:00Z",
            "2030-01-30T02:10:00Z");
  }

  @Test
  void printsTheImpactOfASlowService() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int second = 0; second < 100; second++) {
      lines.add(
          """
          {"resourceSpans": [{"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "web"}}]},
           "scopeSpans": [{"spans": [{"traceId": "%032x", "spanId": "%<016x", "name": "GET /", "kind": 2,
            "startTimeUnixNano": "%d000000000", "endTimeUnixNano": "%<d%s000000"}]}]}]}
          """
              .formatted(second + 1, 1_790_000_000L + second, second < 80 ? "010" : "900"));
    }

    assertThat(
            CommandOutput.of(
                    "findings", "-v", Files.write(folder.resolve("web.jsonl"), lines).toString())
                .out())
        .contains(
            "Slow service: slow-service (likely, open)",
            "  web is slow: 900 ms of self time in `GET /`;",
            "Only the symptom is known.",
            "Impact    100 % of `GET /` on web take 900 ms;");
  }

  @Test
  void printsJsonAndCountsOverlappingFilesOnce() throws IOException {
    String file = recording().toString();

    JsonNode findings =
        new ObjectMapper().readTree(CommandOutput.of("findings", "--json", file, file).out());

    assertThat(findings).hasSize(1);
    assertThat(findings.at("/0/severity").asText()).isEqualTo("warning");
    assertThat(findings.at("/0/rootCause")).isEqualTo(findings.at("/0/sentence"));
    assertThat(findings.at("/0/subjects/0").asText()).isEqualTo("etcd n2");
    assertThat(Instant.parse(findings.at("/0/since").asText()))
        .isEqualTo(Instant.ofEpochSecond(1_790_000_059L));
  }

  @Test
  void aCutOffFileIsDiagnosedButFails() throws IOException {
    Path file = recording();
    Files.writeString(file, Files.readString(file) + "{\"resourceSpans\": [");

    CommandOutput output = CommandOutput.of("findings", file.toString());

    assertThat(output.exitCode()).isEqualTo(1);
    assertThat(output.err()).contains(file.toString());
    assertThat(output.out()).contains("etcd n2 sends no spans");
  }

  @Test
  void aNumberInPlaceOfAFileIsTakenForAnIncident() {
    assertThat(CommandOutput.of("findings", "3").err()).contains("changes --incident 3");
  }

  @Test
  void anEmptyOrMissingFileIsNotAHealthyMesh() throws IOException {
    Path empty = Files.createFile(folder.resolve("empty"));

    assertThat(CommandOutput.of("findings", empty.toString()).err())
        .contains("no spans to diagnose");
    assertThat(CommandOutput.of("findings", empty + "x").err()).contains("cannot read");
    assertThat(CommandOutput.of("findings", "--watch", empty.toString()).exitCode()).isEqualTo(2);
  }

  @Test
  void asksABackendAndNoticesAnotherPort() {
    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      assertThat(
              CommandOutput.of("findings", "--endpoint", "http://127.0.0.1:" + backend.queryPort())
                  .out())
          .startsWith("No findings. Watching 0 nodes.");
      assertThat(
              CommandOutput.of(
                      "findings", "--endpoint", "http://127.0.0.1:" + backend.otlpHttpPort())
                  .err())
          .contains("port for the web UI");
    }
  }

  @Test
  void saysWhatWasNotWatchedAndTakesSettingsAsWindowsSavesThem() throws IOException {
    String spans = recording().toString();
    Path file = folder.resolve("diagnosis.yaml");
    Files.writeString(file, "ignore-services: et*\r\n", StandardCharsets.UTF_16);
    String settings = "--diagnosis-settings=" + file;
    String notice = "Not watched: Spans of services that the settings leave out: 180.";

    assertThat(CommandOutput.of("findings", settings, spans).out())
        .startsWith("No findings. Watched 0 nodes.")
        .contains(notice);
    CommandOutput json = CommandOutput.of("findings", "--json", settings, spans);
    assertThat(new ObjectMapper().readTree(json.out())).isEmpty();
    assertThat(json.err()).contains(notice);
  }

  @Test
  void marksTheFindingsWhoseAlertsTheSettingsSwitchOff() throws IOException {
    Path file = Files.writeString(folder.resolve("settings"), "rules: [{kind: '*', alert: false}]");

    assertThat(
            CommandOutput.of("findings", "--diagnosis-settings=" + file, recording().toString())
                .out())
        .contains("silenced by settings");
  }

  @Test
  void aMistakeInTheSettingsNamesItsLineAndTheRightWord() throws IOException {
    Path file = Files.writeString(folder.resolve("settings"), "# ours\nignore-kinds: clock-skwe");
    String settings = "--diagnosis-settings=" + file;

    assertThat(CommandOutput.of("findings", settings, "spans.jsonl").err())
        .contains(file + ": line 2: unknown kind \"clock-skwe\"; did you mean clock-skew?");
    Files.writeString(file, "min-silense: 5s");
    assertThat(CommandOutput.of("up", settings).err()).contains("did you mean min-silence?");
    assertThat(CommandOutput.of("findings", settings).exitCode()).isEqualTo(2);
  }

  @Test
  void namesTheMeshIfThereAreSeveralAndShowsOne() throws IOException {
    Path plain = recording();
    String inEu =
        Files.readString(plain)
            .replace("Id\": \"0", "Id\": \"1")
            .replace(
                "\"attributes\": [",
                "\"attributes\": [{\"key\": \"service.namespace\", \"value\": {\"stringValue\": \"eu\"}},");
    String eu = Files.writeString(folder.resolve("eu.jsonl"), inEu).toString();

    assertThat(CommandOutput.of("findings", plain.toString(), eu).out())
        .contains("etcd n2  (open", "etcd n2@eu  (open", "2 incidents, 2 open. Watched 4 nodes.");
    assertThat(CommandOutput.of("findings", "--mesh=eu", "-v", plain.toString(), eu).out())
        .contains("open) in eu", "1 incident, 1 open. Watched 2 nodes.");
    assertThat(CommandOutput.of("findings", "--mesh=us", plain.toString(), eu).err())
        .contains("there is no cluster \"us\"; the clusters are default, eu");
  }

  @Test
  void namesCannotSteerTheTerminal() throws IOException {
    String escaped = "et\\u202e\\u009b\\u001b\\u2067\\u200f\\u2028\\u007fcd";
    Path file = recording();
    Files.writeString(file, Files.readString(file).replace("etcd", escaped));

    CommandOutput json = CommandOutput.of("findings", "--json", file.toString());
    String name = new ObjectMapper().readTree('"' + escaped + '"').asText();
    assertThat(new ObjectMapper().readTree(json.out()).at("/0/subjects/0").asText())
        .isEqualTo(name + " n2");
    assertThat(json.text()).matches("[ -~\\r\\n]+");
    assertThat(CommandOutput.of("findings", file.toString()).text())
        .contains(escaped + " n2")
        .matches("[ -~\\r\\n]+");
    assertThat(CommandOutput.of("findings", "--mesh=" + name, file.toString()).err())
        .contains(escaped);
  }

  @Test
  void withoutAPastItSaysWhereTheTimeGoesAndWhereRequestsFail() throws IOException {
    String trace =
"""
[{"traceId": "000000000000000a", "id": "0000000000000001", "name": "get /", "kind": "SERVER",
  "timestamp": 1790000000000000, "duration": 1000000,
  "localEndpoint": {"serviceName": "web"}, "tags": {"error": "500"}},
 {"traceId": "000000000000000a", "id": "0000000000000002", "parentId": "0000000000000001",
  "name": "get", "kind": "CLIENT", "timestamp": 1790000000000000, "duration": 900000,
  "localEndpoint": {"serviceName": "web"}, "tags": {"peer.service": "maps", "error": "timed out"}}]
""";
    Path file = Files.writeString(folder.resolve("trace.json"), trace);

    assertThat(CommandOutput.of("findings", file.toString()).out())
        .containsSubsequence(
            "No findings.",
            "Not watched: Services with no baseline yet: 1.",
            "  `get /` on web: 1 request took 1.0 s, and 1 failed.",
            "    Time: 90 % in maps, 10 % in web.",
            "    Failures: 100 % in maps (`timed out`).");
  }
}
