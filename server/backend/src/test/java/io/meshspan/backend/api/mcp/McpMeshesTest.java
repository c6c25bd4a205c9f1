package io.meshspan.backend.api.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.diagnosis.LocalDiagnosis;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.query.QueryService;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two meshes have a node-1, and that of eu fails. A third has only old spans. JSON has ' for ". */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class McpMeshesTest {
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final Client client = new Client(backend);
  private final Instant now = Instant.now();
  private int spans;

  @BeforeAll
  void sendSpans() {
    send("archive", "node-9", "failed", now.minusSeconds(86_400));
    send("us", "node-1", "healthy", now);
    send("eu", "node-1", "failed", now);
    await().until(() -> answer("findings", "").contains("newest first: 1"));
  }

  @AfterAll
  void stop() {
    backend.close();
  }

  private void send(String mesh, String node, String outcome, Instant at) {
    String span =
        "{'traceId':'%032x','spanId':'%<016x','name':'mape_k.cycle','startTimeUnixNano':'%d000000','endTimeUnixNano':'%<d500000','attributes':[%s]}"
            .formatted(++spans, at.toEpochMilli(), attribute("mape_k.cycle.outcome", outcome));
    sendSpan(mesh, node, span);
  }

  private void sendSpan(String mesh, String node, String span) {
    String resource =
        String.join(
            ",",
            attribute("service.name", "kv"),
            attribute("service.namespace", mesh),
            attribute("mesh.node.id", node));
    String json =
        "{'resourceSpans':[{'resource':{'attributes':["
            + resource
            + "]},'scopeSpans':[{'spans':["
            + span
            + "]}]}]}";
    assertThat(client.postJson(json.replace('\'', '"')).body()).isEqualTo("{}");
  }

  private static String attribute(String key, String value) {
    return "{'key':'" + key + "','value':{'stringValue':'" + value + "'}}";
  }

  private String post(String path, String json) {
    return client
        .send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + backend.queryPort() + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                .build())
        .body();
  }

  private JsonNode call(String tool, String arguments) {
    String params = "{'name':'" + tool + "','arguments':{" + arguments + "}}";
    return Client.parse(
            post("/mcp", "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':" + params + "}"))
        .get("result");
  }

  private String answer(String tool, String arguments) {
    JsonNode result = call(tool, arguments);
    assertThat(result.get("isError").asBoolean()).as(result.toString()).isFalse();
    return result.at("/content/0/text").asText();
  }

  @Test
  void withoutAMeshAnswersNameThem() {
    assertThat(answer("findings", ""))
        .contains("Clusters: eu, us.", "Nodes watched: 2.", "Not watched: ", " node-1@eu (certain")
        .contains("evidence: mape_k.cycle on node-1");
    assertThat(answer("nodes", ""))
        .contains(
            "Clusters: eu, us.", "- node-1@eu:", "- node-1@us:", "At that time in cluster eu");
  }

  @ParameterizedTest
  @CsvSource({"eu, false, 1", "us, false, 0", "eu, true, 1", "us, true, 0"})
  void findingsAreThoseOfTheChosenMesh(String mesh, boolean replay, int incidents) {
    assertThat(answer("findings", "'mesh':'" + mesh + "','replay':" + replay))
        .contains("newest first: " + incidents, "Nodes watched: 1.", "Not watched");
  }

  @Test
  void aSilencedFindingIsShownAsSuch() {
    assertThat(answer("findings", "")).doesNotContain("silenced");

    post("/api/meshspan/silences", "{'mesh':'eu','for':'1h'}");

    assertThat(answer("findings", "")).contains("node-1@eu (certain; silenced by an operator)");
  }

  @Test
  void queriesSeeOnlyTheChosenMesh() {
    assertThat(answer("nodes", "'mesh':'us'"))
        .contains("- node-1:")
        .doesNotContain("@", "At that time");
    assertThat(answer("search", "'mesh':'us','query':'{}'")).contains("first: 1", "=healthy");
    assertThat(answer("metrics", "'mesh':'us','query':'{} | count_over_time()'")).endsWith("=1\n");
    assertThat(answer("attribute_values", "'mesh':'us','name':'span.mape_k.cycle.outcome'"))
        .startsWith("Found: 1\n\"healthy\"");
  }

  @Test
  void aMeshWithOnlyOldSpansIsKnown() {
    assertThat(answer("nodes", "'mesh':'archive'")).endsWith(": 0\n");
    assertThat(answer("findings", "'mesh':'archive','start':'2d','replay':true"))
        .contains("node-9");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {"findings | 'start':'1h'", "nodes | 'start':'1h'", "search | 'query':'{}'"})
  void anUnknownMeshIsAnErrorThatListsTheKnownOnes(String tool, String arguments) {
    JsonNode result = call(tool, arguments + ",'mesh':'asia'");

    assertThat(result.get("isError").asBoolean()).isTrue();
    assertThat(result.at("/content/0/text").asText()).endsWith("Known clusters: archive, eu, us");
  }

  @Test
  void nodesSaysWhenItReadOnlyAPart() throws IOException {
    DiagnosisSettings settings = DiagnosisSettings.DEFAULTS;
    ToolResult answer = new ToolResult(0);
    try (SpanStore store = new MemoryStore(new StoreLimits(1_000, 100, 1L << 28));
        LocalDiagnosis diagnosis =
            new LocalDiagnosis(
                new Scheduler(Clock.systemUTC()), Optional.empty(), settings, batch -> {})) {
      QueryService withoutTime = QueryService.of(store).withScanTime(Duration.ZERO);
      Tool nodes =
          new MeshTools(
                  diagnosis,
                  any -> Optional.empty(),
                  settings,
                  Silences.open(Clock.systemUTC(), Optional.empty()),
                  () -> "https://page")
              .tools()
              .get(1);
      nodes.handler().answer(new ToolRequest(Client.parse("{}"), withoutTime, now), answer);
    }

    assertThat(answer.toString())
        .contains("[Cut: not all spans before", "nodes and roles may be missing");
    assertThat(answer("nodes", "")).doesNotContain("Cut");
  }

  @Test
  @Tag("slow")
  void theSummaryOfEntryPointsIsThatOfTheChosenMesh() {
    sendSpan(
        "us",
        "node-1",
        "{'traceId':'%032x','spanId':'%<016x','name':'GET /','kind':2,'startTimeUnixNano':'%d000000','endTimeUnixNano':'%<d500000'}"
            .formatted(++spans, now.toEpochMilli()));

    await()
        .untilAsserted(
            () ->
                assertThat(answer("findings", "'mesh':'us'"))
                    .contains("In cluster us: `GET /` on kv: 1 request", "Time: 100 % in kv."));
    assertThat(answer("findings", "'mesh':'eu'")).doesNotContain("entry points");
  }
}
