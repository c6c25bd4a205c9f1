package io.meshspan.backend.api.meshspan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.page.RecordedFaults;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProtocolApiTest {
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final Client client = new Client(backend);
  private final RecordedFaults recording = RecordedFaults.sendTo(backend);

  @AfterAll
  void stop() {
    backend.close();
  }

  private JsonNode get(String route, int from, int to) {
    return client.json(
        "/api/meshspan/" + route + "&start=" + nanos(from) + "&end=" + (nanos(to) - 1));
  }

  private long nanos(int second) {
    return ChronoUnit.NANOS.between(Instant.EPOCH, recording.at(second));
  }

  private static long total(JsonNode answer, String field) {
    return answer.findValues(field).stream().mapToLong(JsonNode::asLong).sum();
  }

  private static String encoded(String query) {
    return URLEncoder.encode(query, StandardCharsets.UTF_8);
  }

  @Test
  void sumsHaveCountsValuesAndATraceForEachNodeAndAttribute() {
    JsonNode series =
        get("sums?name=raft.commit&by=raft.role&value=raft.commit.index", 110, 135).path("series");

    assertThat(series.findValuesAsText("node")).containsExactly("bern", "lima");
    assertThat(series.at("/0/by/raft.role").asText()).isEqualTo("leader");
    assertThat(series.at("/0/cells/0/spanCount").asInt()).isEqualTo(20);
    assertThat(series.at("/0/cells/0/values/raft.commit.index").toString())
        .isEqualTo("{\"count\":20,\"min\":220.0,\"max\":239.0,\"sum\":4590.0,\"last\":239.0}");
    assertThat(
            client.get("/api/meshspan/traces/" + series.at("/1/cells/0/traceId").asText()).body())
        .contains("\"service\":\"lima\"");
  }

  @Test
  void exportsTheStoredTracesWithSomeIdsOnceEach() {
    List<String> ids = get("search?limit=2", 10, 110).path("traces").findValuesAsText("traceId");
    String export =
        "/api/meshspan/export?id=" + ids.get(1) + "&id=f00d&id=" + ids.get(0) + "&id=" + ids.get(1);

    assertThat(client.get(export).body().lines())
        .satisfiesExactly(
            line -> assertThat(line).contains(ids.get(1)),
            line -> assertThat(line).contains(ids.get(0)));
    assertThat(client.get(export + "&id=xyz").body()).contains("\"xyz\" is not a trace id");
    assertThat(client.get(export + "&limit=1").body())
        .contains("param 'limit' cannot be combined with 'id'");
  }

  @Test
  void stepsDivideTheSameSpans() {
    JsonNode sums = get("sums?name=raft.commit&steps=10", 10, 110);

    assertThat(sums.at("/series/0/cells")).hasSizeBetween(10, 11);
    assertThat(total(sums, "spanCount")).isEqualTo(200);
    assertThat(sums.has("readFromUnixNano")).isFalse();
  }

  @Test
  void ofTooManySpansTheNewestAreReadAndTheAnswerSaysSinceWhen() {
    JsonNode sums = get("sums?name=crdt.broadcast&spans=200", 0, 240);

    assertThat(sums.path("readFromUnixNano").asLong()).isBetween(nanos(138), nanos(142));
    assertThat(total(sums, "spanCount")).isBetween(196L, 204L);
  }

  @Test
  void ratesCountWhatSumsCount() {
    JsonNode rates = get("rates?family=raft&by=service", 0, 241);

    assertThat(rates.findValuesAsText("name")).containsExactly("bern", "lima", "oslo", "riga");
    assertThat(total(rates, "errorCount")).isEqualTo(50);
    assertThat(total(rates, "spanCount"))
        .isEqualTo(
            total(
                get(
                    "sums?name=raft.commit&name=raft.log_replicate&name=raft.leader_election",
                    0,
                    241),
                "spanCount"));
  }

  @ParameterizedTest
  @CsvSource({"100, bern, 3", "121, bern, 3", "230, lima, 5"})
  void theLeaderIsThatOfTheHighestTermUntilThen(int second, String leader, int term) {
    assertThat(
            get("nodes?", 0, second)
                .path("nodes")
                .valueStream()
                .filter(node -> node.path("leader").asBoolean()))
        .singleElement()
        .extracting(node -> node.path("name").asText() + ": " + node.at("/roles/0").asText())
        .isEqualTo(leader + ": Raft leader, term " + term);
  }

  @Test
  void nobodyLeadsBetweenAFailedElectionAndTheNext() {
    assertThat(get("nodes?", 0, 123).findValuesAsText("leader")).hasSize(4).containsOnly("false");
  }

  @Test
  void spansAreFoundNewestFirstWithTheirEvents() {
    JsonNode found =
        get("spans?limit=2&q=" + encoded("{ name = \"raft.leader_election\" }"), 0, 240);

    assertThat(found.findValuesAsText("node")).containsExactly("lima", "oslo");
    assertThat(found.at("/spans/0/events/0/name").asText()).isEqualTo("raft.vote");
    assertThat(found.path("partial").asBoolean()).isTrue();
  }

  @Test
  void aFilterRestrictsSumsAndSpans() {
    String filter =
        "&filter=" + encoded("{ span.raft.term < 5 && resource.service.name != \"oslo\" }");

    assertThat(get("sums?name=raft.commit" + filter, 0, 240).findValuesAsText("node"))
        .containsExactly("bern");
    assertThat(
            get(
                    "spans?limit=1&q=" + encoded("{ name = \"raft.leader_election\" }") + filter,
                    0,
                    240)
                .findValuesAsText("node"))
        .containsExactly("bern");
  }

  @ParameterizedTest
  @CsvSource({"raft.term, 5", "service.name, lima", "name, PUT /orders", "no.such.key, none"})
  void aSummaryHasTheValueToGroupBy(String key, String value) {
    JsonNode found = get("search?operation=PUT+/orders&by=" + key, 200, 201);

    assertThat(found.at("/traces/0/by").asText("none")).isEqualTo(value);
  }

  @Test
  void aCompactTraceHasEverythingThatIsNotEmpty() {
    String path = "/api/meshspan/traces/" + RecordedFaults.write(135);
    JsonNode compact = client.json(path + "?compact=true");
    for (JsonNode each : compact.path("spans")) {
      ObjectNode span = (ObjectNode) each;
      span.setAll((ObjectNode) compact.path("sources").get(span.remove("source").asInt()));
      List.of("attributes", "events", "links", "linkedFrom").forEach(span::withArrayProperty);
      span.putIfAbsent("status", span.objectNode().put("code", "UNSET"));
    }
    ((ObjectNode) compact).remove("sources");

    assertThat(compact).isEqualTo(client.json(path));
  }

  @Test
  void aSearchTakesTraceQl() {
    JsonNode found =
        get(
            "search?q="
                + encoded(
                    "{ name = \"PUT /orders\" && duration > 100ms } >> { resource.service.name = \"oslo\" }"),
            0,
            240);

    assertThat(found.path("traces")).hasSize(20);
  }

  @Test
  void aComparisonAlignsOperationsWhicheverNodeLeads() {
    JsonNode rows =
        client
            .json(
                "/api/meshspan/compare?first="
                    + RecordedFaults.write(30)
                    + "&second="
                    + RecordedFaults.write(135))
            .path("rows");

    assertThat(
            rows.valueStream()
                .map(
                    row ->
                        row.path("name").asText()
                            + " "
                            + row.at("/first/spanCount")
                            + " "
                            + row.at("/second/spanCount")))
        .containsExactlyInAnyOrder(
            "PUT /orders 1 1",
            "raft.commit 1 1",
            "raft.log_replicate 3 3",
            "raft.log_replicate 3 2");
  }

  @Test
  void completionHasStoredNamesAndValues() {
    assertThat(get("completion?", 0, 240).toString())
        .contains("\"span.raft.term\"", "\"resource.service.name\"", "\"duration\"");
    assertThat(
            get("completion?name=span.raft.election.outcome", 0, 240)
                .path("completions")
                .valueStream()
                .map(JsonNode::asText))
        .containsExactly("\"timed_out\"", "\"won\"");
  }

  @ParameterizedTest
  @CsvSource({
    "sums?steps=0, 400, 1 to 500",
    "rates?by=node, 400, must be one of family",
    "spans, 400, is required",
    "state, 400, is required",
    "state?of=x, 400, must be one of certificates",
    "state?of=links&start=0&end=9223372036854775807, 200, riga",
    "state?of=proposals&start=0&end=9223372036854775807, 200, p-42",
    "sums?lookback=x, 400, lookback",
    "sums?lookback=-1h, 400, lookback",
    "spans?q=%7B, 400, invalid TraceQL",
    "sums?filter=%7B%7D%3E%3E%7B%7D, 400, a filter is one",
    "search?q=x, 400, invalid TraceQL",
    "completion?name=%7B, 400, neither",
    "compare?first=zz&second=1, 400, not a trace id",
    "compare?first=1&second=2, 404, There is no trace",
    "sums?start=0&end=9223372036854775807, 200, raft.commit",
    "nodes?start=0&end=9223372036854775807, 200, lima",
    "rates?start=0&end=9223372036854775807, 200, raft",
    "sums?start=5&end=5&steps=500, 200, []"
  })
  void anyParametersGetAnAnswerOrAReason(String route, int status, String text) {
    HttpResponse<String> response = client.get("/api/meshspan/" + route);

    assertThat(response.body()).contains(text);
    assertThat(response.statusCode()).isEqualTo(status);
  }
}
