package io.meshspan.backend.api.findings;

import static java.net.http.HttpResponse.BodyHandlers.ofLines;
import static java.net.http.HttpResponse.BodyHandlers.ofString;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.alerting.Findings;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.SettingsFile;
import io.meshspan.diagnosis.settings.SettingsParser;
import io.meshspan.diagnosis.settings.SettingsSource;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
final class FindingsOfABackendTest {
  private static final String FINDINGS = "/api/meshspan/findings";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private <T> HttpResponse<T> get(int port, String path, HttpResponse.BodyHandler<T> body)
      throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(), body);
  }

  private JsonNode findings(Backend backend, String query) throws Exception {
    return JSON.readTree(get(backend.queryPort(), FINDINGS + query, ofString()).body())
        .path("findings");
  }

  @Test
  void notesAndHintsSurviveARestartAndTheMetricCountsNoHint(@TempDir Path folder) throws Exception {
    ObjectNode file =
        JSON.createObjectNode().put("version", 1).put("savedAt", Instant.now().toString());
    file.set(
        "findings",
        FindingJson.write(
            List.of(
                Findings.slowDatabase(1, Confidence.POSSIBLE),
                Findings.slowDatabase(2, Confidence.LIKELY))));
    Files.writeString(folder.resolve("findings.json"), file.toString());

    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withData(folder))) {
      assertThat(
              FindingJson.write(findings(backend, "").valueStream().map(FindingJson::read).toList())
                  .toString())
          .isEqualTo(file.get("findings").toString())
          .contains("All orders wait.", "dependency");
      assertThat(get(backend.ports().metrics(), "/metrics", ofString()).body())
          .contains("meshspan_findings{confidence=\"likely\",kind=\"slow-dependency\"} 1")
          .doesNotContain("confidence=\"possible\"");
    }
  }

  @Test
  void theMetricsHaveEveryFindingThatAlerts(@TempDir Path folder) throws Exception {
    long now = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    Finding hint = Findings.slowDatabase(1, Confidence.POSSIBLE);
    List<Finding> findings =
        List.of(
            hint,
            Findings.causedBy(Findings.slowDatabase(2, Confidence.LIKELY), hint),
            Findings.ended(Findings.silent(3, "oslo", now - TimeUnit.MINUTES.toNanos(2))),
            Findings.ended(Findings.silent(4, "rome", now - TimeUnit.SECONDS.toNanos(5))));
    ObjectNode file =
        JSON.createObjectNode().put("version", 1).put("savedAt", Instant.now().toString());
    file.set("findings", FindingJson.write(findings));
    Files.writeString(folder.resolve("findings.json"), file.toString());

    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withData(folder))) {
      assertThat(get(backend.ports().metrics(), "/metrics", ofString()).body().lines())
          .filteredOn(line -> line.startsWith("meshspan_findings"))
          .containsExactly(
              "meshspan_findings{confidence=\"likely\",kind=\"slow-dependency\"} 1.0",
              "meshspan_findings_ended{confidence=\"likely\",kind=\"silent\"} 1.0");
    }
  }

  @Test
  void theVerdictHasNoDataAtFirstAndASilenceDoesNotMakeItOk() throws Exception {
    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      Client client = new Client(backend);
      String route = "/api/meshspan/verdict";
      assertThat(client.json(route).get("state").asText()).isEqualTo("no data");

      URI silences =
          URI.create("http://127.0.0.1:" + backend.queryPort() + "/api/meshspan/silences");
      client.send(
          HttpRequest.newBuilder(silences)
              .POST(HttpRequest.BodyPublishers.ofString("{\"subject\":\"oslo\",\"for\":\"1h\"}"))
              .build());
      FailedCycle.send(backend, "oslo", Instant.now());
      JsonNode verdict =
          await().until(() -> client.json(route), each -> each.at("/clusters/0/incidents").has(0));

      assertThat(verdict.get("state").asText()).isEqualTo("degraded");
      assertThat(verdict.get("incidents")).isEqualTo(client.json(FINDINGS).get("incidents"));
      assertThat(findings(backend, "").get(0).has("silencedBy")).isTrue();
      assertThat(client.json(route + "?mesh=other").get("incidents")).isEmpty();
    }
  }

  @Test
  void aFindingIsInTheApiTheStreamAndTheMetrics() throws Exception {
    try (Backend backend = Backend.start(BackendConfig.onFreePorts());
        Stream<String> lines = get(backend.queryPort(), FINDINGS + "/stream", ofLines()).body()) {
      FailedCycle.send(backend, "oslo", Instant.now());

      String event = lines.filter(line -> line.startsWith("data: ")).findFirst().orElseThrow();
      JsonNode finding = findings(backend, "").get(0);
      assertThat(JSON.readTree(event.substring("data: ".length()))).isEqualTo(finding);
      assertThat(finding.toString())
          .contains(
              "\"kind\":\"stall\",\"subjects\":[\"oslo\"]",
              "\"until\":null",
              "\"confidence\":\"certain\"",
              "\"sentence\":\"oslo's autonomic loop failed in cycle 7.\"",
              "\"traces\":[\"" + FailedCycle.TRACE + "\"],\"incident\":1");
      assertThat(get(backend.ports().metrics(), "/metrics", ofString()).body())
          .contains("meshspan_findings{confidence=\"certain\",kind=\"stall\"} 1");
      assertThat(findings(backend, "?end=1000")).isEmpty();
      assertThat(get(backend.queryPort(), FINDINGS + "?start=soon", ofString()).statusCode())
          .isEqualTo(400);
    }
  }

  @Test
  void anIncidentFollowsAReloadOfTheSettingsInTheApiAndInMcp(@TempDir Path folder)
      throws Exception {
    Path file = Files.writeString(folder.resolve("diagnosis.yaml"), "# defaults");
    SettingsSource settings = SettingsFile.open(file, new SettingsParser(FindingKinds.ofBuild()));
    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withDiagnosis(settings))) {
      FailedCycle.send(backend, "oslo", Instant.now());
      JsonNode incident = await().until(() -> incident(backend), JsonNode::isObject);
      assertThat(incident.fieldNames())
          .toIterable()
          .containsExactlyInAnyOrder(
              "id",
              "root",
              "mesh",
              "confidence",
              "title",
              "severity",
              "state",
              "since",
              "until",
              "acceptable",
              "rootCause",
              "symptomOnly",
              "impact",
              "nextStep",
              "command",
              "runbook",
              "evidence");
      assertThat(incident.path("severity").asText()).isEqualTo("warning");

      Files.writeString(
          file, "rules: {kind: stall, severity: critical, runbook: 'https://example.com/{node}'}");
      incident =
          await()
              .atMost(Duration.ofSeconds(30))
              .until(
                  () -> incident(backend),
                  each -> each.path("severity").asText().equals("critical"));
      assertThat(incident.path("runbook").asText()).isEqualTo("https://example.com/oslo");

      HttpRequest call =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + backend.queryPort() + "/mcp"))
              .header("Content-Type", "application/json")
              .POST(
                  HttpRequest.BodyPublishers.ofString(
                      """
                  {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "findings"}}"""))
              .build();
      assertThat(JSON.readTree(http.send(call, ofString()).body()).findValue("text").asText())
          .containsSubsequence(
              "CRITICAL " + incident.path("title").asText() + " (open)",
              "root cause: " + incident.path("rootCause").asText(),
              "next step: " + incident.path("nextStep").asText(),
              "runbook: https://example.com/oslo");
    }
  }

  private JsonNode incident(Backend backend) throws Exception {
    return JSON.readTree(get(backend.queryPort(), FINDINGS, ofString()).body()).at("/incidents/0");
  }

  @Test
  void importedSpansSayNothingAboutThePresent() throws Exception {
    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      FailedCycle.send(backend, "oslo", Instant.now().minusSeconds(3_600));
      FailedCycle.send(backend, "lima", Instant.now());

      JsonNode found = await().until(() -> findings(backend, ""), list -> !list.isEmpty());
      assertThat(found.findValues("subjects"))
          .map(JsonNode::toString)
          .containsExactly("[\"lima\"]");
    }
  }

  @Test
  void findingsSurviveARestart(@TempDir Path data) throws Exception {
    JsonNode before;
    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withData(data))) {
      FailedCycle.send(backend, "oslo", Instant.now());
      before = await().until(() -> findings(backend, ""), list -> !list.isEmpty());
    }
    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withData(data))) {
      assertThat(findings(backend, "")).hasSize(1).isEqualTo(before);

      FailedCycle.send(backend, "lima", Instant.now());
      await()
          .untilAsserted(
              () ->
                  assertThat(findings(backend, "").findValuesAsText("id"))
                      .containsExactly("1", "2"));
    }
  }

  @Test
  void aDamagedFileIsSetAside(@TempDir Path data) throws Exception {
    Files.writeString(data.resolve("findings.json"), "{\"version\": 1, \"findings\": [{");

    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withData(data))) {
      assertThat(findings(backend, "")).isEmpty();
      assertThat(data.resolve("findings.json.unreadable")).content().endsWith("[{");
    }
  }

  @Test
  void anAbsenceLastsAcrossARestartUntilTheNodeIsHeard(@TempDir Path data) throws Exception {
    // As the release without meshes wrote it.
    Files.writeString(
        data.resolve("findings.json"),
        """
        {"version":1,"savedAt":"%s","findings":[{"id":1,"kind":"silent","subjects":["oslo"],
         "since":"%s","until":null,"foundAt":"%<s","confidence":"likely",
         "sentence":"oslo sends no spans, but its peers still do.","traces":["%s"],
         "incident":1,"cause":null,"changes":[]}]}
        """
            .formatted(Instant.now(), Instant.now().minusSeconds(600), FailedCycle.TRACE));

    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withData(data))) {
      assertThat(findings(backend, "").at("/0/until").isNull()).isTrue();

      FailedCycle.send(backend, "oslo", Instant.now());
      await().until(() -> findings(backend, "").at("/0/until").isTextual());
      assertThat(findings(backend, "").at("/0/kind").asText()).isEqualTo("silent");
    }
  }
}
