package io.meshspan.cli.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.CommandOutput;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator's commands against a backend. */
final class SilenceCommandTest {
  private static CommandOutput run(Backend backend, String... arguments) {
    String endpoint = "--endpoint=http://127.0.0.1:" + backend.queryPort();
    return CommandOutput.of(
        Stream.concat(Stream.of(arguments), Stream.of(endpoint)).toArray(String[]::new));
  }

  /** Sends a span that is a finding by itself. */
  private static void stall(Backend backend, String node) throws IOException, InterruptedException {
    String json =
        """
        {"resourceSpans": [{
          "resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "%s"}}]},
          "scopeSpans": [{"spans": [{"traceId": "%032x", "spanId": "%<016x", "name": "mape_k.cycle",
            "startTimeUnixNano": "%d000000", "endTimeUnixNano": "%<d000001",
            "attributes": [{"key": "mape_k.cycle.outcome", "value": {"stringValue": "failed"}}]}]}]}]}
        """
            .formatted(node, 7, System.currentTimeMillis());
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + backend.otlpHttpPort() + "/v1/traces"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json))
            .build();
    HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding());
    await().until(() -> run(backend, "findings").out().contains(node));
  }

  @Test
  @Tag("slow")
  void addsListsAndRemovesASilenceAndForgetsANode() throws Exception {
    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      stall(backend, "oslo");

      String added =
          run(backend, "silence", "add", "--subject=oslo", "--for=2h", "--comment=new\033disk")
              .out();
      String id = added.substring("Added ".length(), added.indexOf("  "));
      assertThat(added).contains("Open findings that are silenced: 1 of 1.");
      assertThat(run(backend, "silence", "list").out())
          .startsWith(id + "  subject oslo, until ")
          .contains(": new\\u001bdisk");
      assertThat(run(backend, "findings").out())
          .contains(", silenced by " + id + ")", "1 open, 1 of them silenced.");

      assertThat(run(backend, "silence", "remove", id).out()).startsWith("Removed " + id);
      assertThat(run(backend, "silence", "remove", id).err()).contains("there is no silence " + id);
      assertThat(run(backend, "silence", "list").out()).startsWith("No silences.");
      assertThat(run(backend, "silence", "add", "--kind=crash", "--for=1h").err())
          .contains("there is no kind \"crash\"; the kinds are ");
      assertThat(run(backend, "silence", "add", "--kind=cut").exitCode()).isEqualTo(2);

      CommandOutput mistyped = run(backend, "silence", "add", "--subject=olso", "--for=1h");
      assertThat(mistyped.err()).contains("Warning: No node, service or finding matches \"olso\"");
      assertThat(mistyped.out()).contains("Still alerts: Autonomic loop failing: oslo");

      assertThat(run(backend, "accept", "1").err()).contains("its rule still sees the fault");
      assertThat(run(backend, "forget", "lima").err()).contains("knows no node \"lima\"");
      assertThat(run(backend, "forget", "oslo").out()).startsWith("Forgot oslo");
      assertThat(run(backend, "findings").out()).contains("Watching 0 nodes.");
    }
  }

  @Test
  @Tag("slow")
  void acceptsAnUnverifiedIncidentAsTheUserOfTheShell(@TempDir Path data) throws IOException {
    Files.writeString(
        data.resolve("findings.json"),
        """
        {"version": 1, "savedAt": "%s", "findings": [{"id": 1, "incident": 1, "kind": "stall",
          "subjects": ["oslo"], "confidence": "certain", "sentence": "oslo fails.",
          "since": "%<s", "foundAt": "%<s", "noDataSince": "%<s"}]}
        """
            .formatted(Instant.now()));
    String user = System.getProperty("user.name");
    try (Backend backend = Backend.start(BackendConfig.onFreePorts().withData(data))) {
      assertThat(run(backend, "findings").out()).contains(", unverified since ", " accept 1");
      assertThat(run(backend, "status").out()).contains(", unverified since ");
      assertThat(run(backend, "accept", "11").err()).contains("There is no incident 11");
      assertThat(run(backend, "accept", "oslo").err()).contains("by its number");

      assertThat(run(backend, "accept", "1").out()).startsWith("Accepted by " + user);

      assertThat(run(backend, "findings", "--verbose").out())
          .contains("(accepted by " + user + " after ")
          .doesNotContain("resolved");
    }
  }

  @Test
  void theEndIsInLocalTimeUnlessItHasAZone() {
    EndConverter ends =
        new EndConverter(Clock.fixed(Instant.parse("2030-01-31T11:00:00Z"), ZoneId.of("+01:00")));

    assertThat(ends.convert("18:00")).isEqualTo("2030-01-31T17:00:00Z");
    assertThat(ends.convert("8:00")).isEqualTo("2030-02-01T07:00:00Z");
    assertThat(ends.convert("2030-02-03 08:00")).isEqualTo("2030-02-03T07:00:00Z");
    assertThat(ends.convert("2030-02-03T08:00-05:00")).isEqualTo("2030-02-03T13:00:00Z");
  }
}
