package io.meshspan.backend.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.page.RuntimeFaults;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The routes and MCP tools of a node and of an incident's time line. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NodeApiTest {
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final Client client = new Client(backend);

  @BeforeAll
  void send() {
    RuntimeFaults.sendTo(backend, 0);
  }

  @AfterAll
  void stop() {
    backend.close();
  }

  private String tool(String name, String arguments) {
    String body =
        "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'%s','arguments':%s}}"
            .formatted(name, arguments);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://localhost:" + backend.queryPort() + "/mcp"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    return Client.parse(client.send(request).body()).at("/result/content/0/text").asText();
  }

  @Test
  void aNodeHasItsDocumentedFields() {
    JsonNode node = client.json("/api/meshspan/node?name=index-1").path("node");

    assertThat(fields(node))
        .isEqualTo(
            "counterTrends counters events families follows lastHeardUnixNano leader mesh messages name names partial pauses reportsEvidence resources roles service settings shortages silent staleAtUnixNano stalls stopped unusualCounters unwatched version watched");
    assertThat(fields(node.at("/messages/0")))
        .isEqualTo(
            "count counts exceptionMessage exceptionType firstUnixNano function id lastUnixNano level line linkedTraceId novelty stack text thread traceId");
    assertThat(fields(node.at("/stalls/0")))
        .isEqualTo(
            "activity doing lastUnixNano ongoing owner ownerStack sentence sinceUnixNano stack thread threadCount traceId wholePool");
    assertThat(node.at("/messages/0/linkedTraceId").asText()).isEqualTo(RuntimeFaults.REQUEST);
  }

  private static String fields(JsonNode json) {
    return json.propertyStream().map(Map.Entry::getKey).sorted().collect(Collectors.joining(" "));
  }

  @Test
  void reportsAreNoRequests() {
    assertThat(client.json("/api/meshspan/service-map").path("nodes").findValuesAsText("name"))
        .containsExactly("index-1");
    assertThat(client.get("/api/meshspan/service?name=index-1").body())
        .contains("reindex")
        .doesNotContain("runtime.");
  }

  @Test
  void theToolForANodeSaysThatItQuotesData() {
    assertThat(tool("node", "{'name':'index-1'}"))
        .contains(
            "The lock's owner is flusher",
            "new error in com.example.Loader.load:7, count 12",
            "Journal.java:41",
            "Shortages: 1",
            "900 of 1,000 (90 %); peak 900",
            "queued writes of client <img src=x>: 89, usually 3",
            "open sessions: 40",
            "io.threads of index-1 changed from 8 to 2",
            "io.threads=2",
            "data from the observed processes")
        .doesNotContain("\u001b");
    assertThat(tool("node", "{'name':'index-3'}")).endsWith("one of: index-1, index-2");
  }

  private long incidentOf(String kind) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                client
                    .json("/api/meshspan/findings")
                    .path("findings")
                    .valueStream()
                    .filter(each -> each.path("kind").asText().equals(kind))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow()
        .path("incident")
        .asLong();
  }

  @Test
  void aTimeLineHasTheChangedSettingBeforeItsIncident() {
    String route = "/api/meshspan/timeline?format=markdown&incident=" + incidentOf("deadlock");

    assertThat(client.get(route).body())
        .containsSubsequence(
            "Change (index-1): `io.threads` of index-1 changed from 8 to 2.",
            "Deadlock (index-1):");
  }

  @Test
  void aCrashLoopHasAShortTimeLineInEachFormat() {
    long incident = incidentOf("failed-start");
    String route = "/api/meshspan/timeline?incident=" + incident;

    assertThat(client.json(route).path("omitted").asInt()).isEqualTo(5);
    assertThat(client.get(route + "&format=markdown").body())
        .containsSubsequence(
            "Startup failure (index-2)",
            "SIGTERM or another signal",
            "Started.",
            "`<img` `src=x>`");
    assertThat(tool("findings", "{}"))
        .contains(
            "incident: " + incident, "/incident/" + incident, "data from the observed processes");
    assertThat(tool("timeline", "{'incident':" + incident + "}"))
        .contains("Process (index-2): Started.", "data from the observed processes");
  }

  @ParameterizedTest
  @CsvSource({
    "node, 400, name",
    "timeline, 400, is required",
    "timeline?incident=99, 404, no incident 99",
    "timeline?incident=1&format=pdf, 400, must be one of json"
  })
  void aMistakeIsExplained(String route, int status, String text) {
    HttpResponse<String> response = client.get("/api/meshspan/" + route);

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains(text);
  }
}
