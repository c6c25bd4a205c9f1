package io.meshspan.backend.receive;

import static io.meshspan.backend.SentSpans.entry;
import static io.meshspan.backend.SentSpans.text;
import static io.meshspan.backend.receive.SentLogs.DEBUG;
import static io.meshspan.backend.receive.SentLogs.ERROR;
import static io.meshspan.backend.receive.SentLogs.INFO;
import static io.meshspan.backend.receive.SentLogs.WARN;
import static io.meshspan.backend.receive.SentLogs.json;
import static io.meshspan.backend.receive.SentLogs.request;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.GrpcClient;
import io.meshspan.backend.SentSpans;
import io.meshspan.backend.access.Right;
import io.meshspan.backend.access.TokenAccess;
import io.meshspan.store.clickhouse.TestClickHouse;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OtlpLogsTest {
  private static final String PROTOBUF = "application/x-protobuf";

  private final SentLogs sent = new SentLogs();
  private final String range = "&start=" + (sent.second - 120) + "&end=" + (sent.second + 120);
  private Backend backend;
  private Client client;

  private void start(BackendConfig config) {
    backend = Backend.start(config);
    client = new Client(backend);
  }

  @AfterEach
  void stop() {
    if (backend != null) {
      backend.close();
    }
  }

  @Test
  void recordsAreEventsOfTheirSpanInMemory() throws Exception {
    start(BackendConfig.onFreePorts());
    sendAroundTheSpan();
    assertEventsAndNoSpans();
  }

  @Test
  void recordsSurviveARestartOnDisk(@TempDir Path data) throws Exception {
    assertAlsoAfterARestart(BackendConfig.onFreePorts().withData(data));
  }

  @Test
  @Tag("clickhouse")
  void anotherBackendReadsRecordsFromClickHouse() throws Exception {
    assertAlsoAfterARestart(
        BackendConfig.onFreePorts().withClickHouse(TestClickHouse.shared().newDatabase()));
  }

  private void assertAlsoAfterARestart(BackendConfig config) throws Exception {
    start(config);
    sendAroundTheSpan();
    assertEventsAndNoSpans();
    backend.close();
    start(config);
    assertEventsAndNoSpans();
  }

  private void sendAroundTheSpan() throws Exception {
    ExportLogsServiceRequest early =
        request(
            "shop",
            List.of(
                sent.log(WARN, "Low stock"),
                sent.log(INFO, "Hello"),
                sent.log(ERROR, "Unsampled").setFlags(2)));
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(
              post(
                      "/v1/logs",
                      Client.gzip(early.toByteArray()),
                      "Content-Type",
                      PROTOBUF,
                      "Content-Encoding",
                      "gzip")
                  .body())
          .isEmpty();
    }
    assertThat(client.get("/api/traces/" + SentSpans.TRACE).statusCode()).isEqualTo(404);
    send(sent.span());
    export(request("shop", List.of(sent.exception(DEBUG, "").setTimeUnixNano(sent.start + 2_000))));
    export(
        request(
            "without-spans", List.of(sent.log(ERROR, "Orphan").setTraceId(SentSpans.bytes(7, 7)))));
  }

  private void assertEventsAndNoSpans() {
    assertThat(eventNames()).containsExactly("log", "exception");
    for (String trace :
        List.of(
            client.get("/api/traces/" + SentSpans.TRACE).body(),
            client.get("/api/meshspan/traces/" + SentSpans.TRACE).body(),
            tempo("/api/v2/traces/" + SentSpans.TRACE))) {
      assertThat(trace)
          .containsOnlyOnce("Low stock")
          .contains("WARN", "too many clients")
          .doesNotContain("meshspan.log");
    }
    assertThat(client.json("/api/services").path("data")).hasToString("[\"shop\"]");
    assertThat(client.json("/api/services/shop/operations").path("data"))
        .hasToString("[\"order\"]");
    assertThat(client.json("/api/meshspan/status").path("spansHeld").asLong()).isOne();
    assertThat(tempo("/api/v2/search/tags?" + range))
        .contains("log.severity")
        .doesNotContain("meshspan.log");
    assertThat(get(backend.ports().metrics(), "/metrics"))
        .doesNotContain("meshspan.log", "without-spans");
    for (String query :
        List.of(
            "{}",
            "{duration < 1h}",
            "{name = \"order\" && event.log.severity = \"WARN\"}",
            "{event:name = \"exception\"}")) {
      assertThat(traceQl("/api/search", query).path("traces")).as(query).hasSize(1);
      assertThat(
              traceQl("/api/metrics/query", query + " | count_over_time()")
                  .at("/series/0/value")
                  .asDouble())
          .as(query)
          .isOne();
    }
    assertThat(
            traceQl("/api/search", "{name = \"other\" && event.log.severity = \"WARN\"}")
                .path("traces"))
        .isEmpty();
  }

  @Test
  void warningsOverTheLimitAreCountedAndLeaveRoomForTheException() throws Exception {
    start(BackendConfig.onFreePorts());
    send(sent.span());
    String stack =
        "Outer"
            + "\n\tat a.B.c(B.java)".repeat(2_000)
            + "\nCaused by: Root"
            + "\n\tat d".repeat(5_000);

    var response = export(request("shop", Collections.nCopies(60, sent.log(WARN, "Again"))));
    export(
        request(
            "shop",
            List.of(
                sent.log(INFO, "Hello"),
                sent.exception(ERROR, "Failed")
                    .addAttributes(entry("exception.stacktrace", text(stack))))));

    assertThat(response.getPartialSuccess().getRejectedLogRecords()).isEqualTo(10);
    assertThat(eventNames()).hasSize(51).contains("exception");
    assertThat(events().findValuesAsText("stringValue"))
        .allMatch(each -> each.length() < 16_010)
        .anyMatch(each -> each.contains("\nCaused by: Root"));
    assertThat(client.json("/api/meshspan/status").path("logRecords"))
        .hasToString("{\"filtered\":1,\"invalid\":0,\"over_limit\":10,\"stored\":51}");
  }

  @Test
  void anExceptionThatIsAlsoASpanEventAppearsOnce() throws Exception {
    start(BackendConfig.onFreePorts());
    LogRecord.Builder logged = sent.exception(ERROR, "Failed");
    send(
        sent.span()
            .addEvents(
                Span.Event.newBuilder()
                    .setName("exception")
                    .setTimeUnixNano(sent.start)
                    .addAllAttributes(logged.getAttributesList())));

    export(request("shop", List.of(logged, sent.exception(ERROR, ""))));

    assertThat(eventNames()).containsExactly("exception", "log");
  }

  @Test
  void recordsOfAnSdkThatNeverSetsFlagsMayPrecedeTheirSpan() throws Exception {
    start(BackendConfig.onFreePorts());

    export(request("shop", List.of(sent.log(ERROR, "Failed").setFlags(0))));
    send(sent.span());

    assertThat(eventNames()).containsExactly("log");
  }

  @Test
  void anSdkThatSetsFlagsNeedsAKnownTraceForARecordWithout() throws Exception {
    start(BackendConfig.onFreePorts());
    send(sent.span());

    export(
        request(
            "shop",
            List.of(
                sent.log(ERROR, "Sampled").setTraceId(SentSpans.bytes(7, 7)),
                sent.log(ERROR, "Unsampled").setTraceId(SentSpans.bytes(8, 8)).setFlags(0),
                sent.log(ERROR, "Known").setFlags(0))));

    assertThat(events().findValuesAsText("stringValue")).containsExactly("ERROR", "Known");
    JsonNode status = client.json("/api/meshspan/status");
    assertThat(status.at("/logRecords/filtered").asLong()).isOne();
    assertThat(status.path("logRecordsHeld").asLong()).isEqualTo(2);
    assertThat(status.path("tracesHeld").asLong()).isOne();
  }

  @Test
  void theNameOfAnEventIsShownForProtobufAndJson() throws Exception {
    start(BackendConfig.onFreePorts());
    send(sent.span());

    export(request("shop", List.of(sent.log(ERROR, "").setEventName("payment.declined"))));
    postRecord("\"severityNumber\": 17, \"eventName\": \"payment.expired\"");

    assertThat(events().findValuesAsText("stringValue"))
        .containsExactly("ERROR", "payment.declined", "ERROR", "payment.expired");
    assertThat(
            traceQl("/api/search", "{event.log.event_name = \"payment.declined\"}").path("traces"))
        .hasSize(1);
  }

  @Test
  void levelsWithoutANumberAreReadForProtobufAndJson() throws Exception {
    start(BackendConfig.onFreePorts());
    send(sent.span());
    List<String> levels =
        List.of(
            "ERR", "crit", "ALERT", "ERROR2", "ERROR+2", "EMERG", "FATAL4", "WARN3", "notice",
            "INFO2");

    export(
        request(
            "shop", levels.stream().map(each -> sent.log(0, "").setSeverityText(each)).toList()));
    levels.forEach(each -> postRecord("\"severityText\": \"" + each + "\""));

    assertThat(
            events().findValuesAsText("stringValue").stream()
                .collect(groupingBy(each -> each, counting())))
        .isEqualTo(Map.of("ERROR", 10L, "FATAL", 4L, "WARN", 2L));
  }

  private void postRecord(String fields) {
    String request =
        """
        {"resourceLogs": [{"scopeLogs": [{"logRecords": [{"traceId": "%s", "spanId": "0000000000000001", %s}]}]}]}
        """;
    assertThat(postJson("/v1/logs", request.formatted(SentSpans.TRACE, fields)).body())
        .isEqualTo("{}");
  }

  @Test
  void jsonNeedsOnlyATraceIdAndInvalidRecordsAreRejectedOneByOne() {
    start(BackendConfig.onFreePorts());
    send(sent.span());

    assertThat(postJson("/v1/logs", json()).body())
        .contains("\"rejectedLogRecords\":\"1\"", "line 3", "traceId is not 32 hex digits");
    assertThat(events().findValuesAsText("stringValue"))
        .containsExactly("WARN", "From a file", "tail");
    assertThat(postJson("/v1/logs", "{\"resourceLogs\": 1}").body())
        .contains("line 1, column 18: expected a list");
  }

  @Test
  void metricsGetAPartialSuccessThatNamesTheSetting() throws Exception {
    start(BackendConfig.onFreePorts());
    var request = ExportMetricsServiceRequest.newBuilder();
    request
        .addResourceMetricsBuilder()
        .addScopeMetricsBuilder()
        .addMetricsBuilder()
        .setName("m")
        .getSumBuilder()
        .addDataPointsBuilder()
        .setAsInt(1);
    try (GrpcClient grpc = new GrpcClient(backend.otlpGrpcPort())) {
      var partial =
          grpc.one(
                  "opentelemetry.proto.collector.metrics.v1.MetricsService/Export",
                  request.build(),
                  ExportMetricsServiceResponse.parser())
              .getPartialSuccess();
      assertThat(partial.getRejectedDataPoints()).isOne();
      assertThat(partial.getErrorMessage()).contains("OTEL_METRICS_EXPORTER=none");
    }
    assertThat(
            postJson(
                    "/v1/metrics",
                    "{\"resourceMetrics\":[{\"scopeMetrics\":[{\"metrics\":[{\"gauge\":{\"dataPoints\":[{},{}]}}]}]}]}")
                .body())
        .contains("\"rejectedDataPoints\":\"2\"");
    assertThat(client.json("/api/meshspan/status").path("metricPointsDiscarded").asLong())
        .isEqualTo(3);
  }

  @Test
  void bothSignalsNeedASendingToken(@TempDir Path folder) throws IOException {
    start(BackendConfig.onFreePorts().withAccess(TokenAccess.withFilesFor(folder, Right.values())));
    for (String path : List.of("/v1/logs", "/v1/metrics")) {
      assertThat(postJson(path, "{}").statusCode()).isEqualTo(401);
      assertThat(
              Stream.of(Right.READ, Right.SEND)
                  .map(
                      right ->
                          post(
                                  path,
                                  new byte[0],
                                  "Content-Type",
                                  PROTOBUF,
                                  "Authorization",
                                  "Bearer " + TokenAccess.tokenFor(right))
                              .statusCode()))
          .containsExactly(403, 200);
    }
  }

  private void send(Span.Builder span) {
    assertThat(
            post("/v1/traces", SentSpans.of("shop", span).toByteArray(), "Content-Type", PROTOBUF)
                .statusCode())
        .isEqualTo(200);
  }

  private ExportLogsServiceResponse export(ExportLogsServiceRequest request) throws Exception {
    try (GrpcClient grpc = new GrpcClient(backend.otlpGrpcPort())) {
      return grpc.one(
          "opentelemetry.proto.collector.logs.v1.LogsService/Export",
          request,
          ExportLogsServiceResponse.parser());
    }
  }

  private JsonNode events() {
    return client.json("/api/v3/traces/" + SentSpans.TRACE).findPath("events");
  }

  private List<String> eventNames() {
    return events().findValuesAsText("name");
  }

  private JsonNode traceQl(String path, String query) {
    return Client.parse(tempo(path + "?q=" + URLEncoder.encode(query, UTF_8) + range));
  }

  private String tempo(String path) {
    return get(backend.ports().tempo(), path);
  }

  private String get(int port, String path) {
    return client
        .send(HttpRequest.newBuilder(URI.create("http://localhost:" + port + path)).build())
        .body();
  }

  private HttpResponse<String> postJson(String path, String json) {
    return post(path, json.getBytes(UTF_8), "Content-Type", "application/json");
  }

  private HttpResponse<String> post(String path, byte[] body, String... headers) {
    return client.send(
        HttpRequest.newBuilder(URI.create("http://localhost:" + backend.otlpHttpPort() + path))
            .headers(headers)
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build());
  }
}
