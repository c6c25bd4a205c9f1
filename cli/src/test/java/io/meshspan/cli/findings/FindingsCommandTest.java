package io.meshspan.cli.findings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.CommandOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    CommandOutput output = CommandOutput.of("findings", recording().toString());

    assertThat(output.exitCode()).isZero();
    assertThat(output.out())
        .contains(
            "silent (likely, open)",
            "etcd n2 sends no spans",
            "trace %032x".formatted(120),
            "1 incident, 1 open.");
  }

  @Test
  void printsJsonAndCountsOverlappingFilesOnce() throws IOException {
    String file = recording().toString();

    JsonNode findings =
        new ObjectMapper().readTree(CommandOutput.of("findings", "--json", file, file).out());

    assertThat(findings).hasSize(1);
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
          .startsWith("No findings.");
      assertThat(
              CommandOutput.of(
                      "findings", "--endpoint", "http://127.0.0.1:" + backend.otlpHttpPort())
                  .err())
          .contains("does not return findings");
    }
  }

  @Test
  void aWebhookMustBeAnAddress() {
    assertThat(CommandOutput.of("up", "--webhook", "alerts.example").err())
        .contains("--webhook: specify an address");
  }
}
