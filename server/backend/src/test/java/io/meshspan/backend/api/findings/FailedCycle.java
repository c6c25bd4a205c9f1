package io.meshspan.backend.api.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;

/** Sends a span that is a finding by itself. */
public final class FailedCycle {
  public static final String TRACE = "5b8efff798038103d269b633813fc60c";

  private FailedCycle() {}

  public static void send(Backend backend, String node, Instant at)
      throws IOException, InterruptedException {
    send(backend, node, "", at);
  }

  static void send(Backend backend, String node, String mesh, Instant at)
      throws IOException, InterruptedException {
    String json =
        """
        {"resourceSpans": [{
          "resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "%s"}},
                                      {"key": "service.namespace", "value": {"stringValue": "%s"}}]},
          "scopeSpans": [{"spans": [{"traceId": "%s", "spanId": "eee19b7e%08x",
            "name": "mape_k.cycle", "startTimeUnixNano": "%d000000", "endTimeUnixNano": "%<d000001",
            "attributes": [{"key": "mape_k.cycle.outcome", "value": {"stringValue": "failed"}},
                           {"key": "mape_k.cycle.number", "value": {"intValue": 7}}]}]}]}]}
        """
            .formatted(node, mesh, TRACE, mesh.hashCode(), at.toEpochMilli());
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + backend.otlpHttpPort() + "/v1/traces"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json))
            .build();
    assertThat(
            HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body())
        .isEqualTo("{}");
  }
}
