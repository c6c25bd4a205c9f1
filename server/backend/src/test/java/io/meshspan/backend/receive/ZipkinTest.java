package io.meshspan.backend.receive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("rounds")
final class ZipkinTest {
  static final String CALL =
      """
      [{"traceId":"abc","id":"1","name":"get /","timestamp":1700000000000001,"duration":1500,
        "kind":"CLIENT","localEndpoint":{"serviceName":"shop","ipv4":"10.0.0.1","port":8080},
        "remoteEndpoint":{"serviceName":"stock","ipv6":"2001:db8::1","port":9000},
        "annotations":[{"timestamp":1700000000000002,"value":"ws"}],
        "tags":{"http.path":"/","error":"timed out","otel.scope.name":"brave"}},
       {"traceId":"abc","id":"1","shared":true,"name":"get /","timestamp":1700000000000101,
        "duration":1000,"kind":"SERVER","localEndpoint":{"serviceName":"stock"}},
       {"traceId":"abc","id":"2","parentId":"1","name":"query","timestamp":1700000000000201,
        "localEndpoint":{"serviceName":"stock"},"tags":{"otel.status_code":"OK"}}]
      """;
  private static final int TRIES = Boolean.getBoolean("test.soak") ? 400 : 50;
  private static final String PROTOBUF = "application/x-protobuf";

  private Backend backend;
  private Client client;

  @BeforeEach
  void start() {
    backend = Backend.start(BackendConfig.onFreePorts());
    client = new Client(backend);
  }

  @AfterEach
  void end() {
    backend.close();
  }

  @Test
  void everyFieldOfAZipkinSpanIsStored() {
    assertThat(post(CALL).statusCode()).isEqualTo(202);
    assertTheCallIsHeld();
  }

  @Test
  void protobufResultsInTheSameSpans() {
    assertThat(send(ZipkinCall.inProtobuf(), "Content-Type", PROTOBUF).statusCode()).isEqualTo(202);
    assertTheCallIsHeld();
  }

  private void assertTheCallIsHeld() {
    assertThat(backend.spansReceived()).isEqualTo(3);
    JsonNode groups = client.json("/api/v3/traces/abc").at("/result/resourceSpans");
    assertThat(groups).hasSize(2);
    assertThat(groups.at("/0/resource/attributes/0/value/stringValue").asText()).isEqualTo("shop");
    JsonNode scope = groups.at("/0/scopeSpans/0");
    assertThat(scope.at("/scope/name").asText()).isEqualTo("brave");
    assertThat(scope.path("spans").path(0).toString())
        .isEqualTo(
            """
            {"traceId":"00000000000000000000000000000abc","spanId":"0000000000000001","name":"get /","kind":3,\
            "startTimeUnixNano":"1700000000000001000","endTimeUnixNano":"1700000000001501000","attributes":[\
            {"key":"http.path","value":{"stringValue":"/"}},\
            {"key":"network.local.address","value":{"stringValue":"10.0.0.1"}},\
            {"key":"network.local.port","value":{"intValue":"8080"}},\
            {"key":"peer.service","value":{"stringValue":"stock"}},\
            {"key":"network.peer.address","value":{"stringValue":"2001:db8::1"}},\
            {"key":"network.peer.port","value":{"intValue":"9000"}}],\
            "events":[{"timeUnixNano":"1700000000000002000","name":"ws"}],\
            "status":{"message":"timed out","code":2}}\
            """);
    JsonNode stock = groups.at("/1/scopeSpans/0/spans");
    assertThat(stock).hasSize(2);
    assertThat(stock.at("/0/kind").asInt()).as("the server's half of the call").isEqualTo(2);
    assertThat(stock.at("/1/parentSpanId").asText()).isEqualTo("0000000000000001");
    assertThat(stock.at("/1/status").toString()).isEqualTo("{\"code\":1}");
    assertThat(stock.at("/1/endTimeUnixNano")).isEqualTo(stock.at("/1/startTimeUnixNano"));
  }

  @Test
  void clientAndServerSpansWithTheSameIdAreSeparated() {
    post(CALL);
    JsonNode spans = client.json("/api/traces/abc").at("/data/0/spans");
    assertThat(spans.findValuesAsText("operationName")).containsExactly("get /", "get /", "query");
    assertThat(spans)
        .extracting(span -> span.path("spanID").asText())
        .containsExactly("0000000000000001", "0000000000000003", "0000000000000002");
    assertThat(spans.at("/0/references")).isEmpty();
    assertThat(spans.at("/1/references/0/spanID").asText()).isEqualTo("0000000000000001");
    assertThat(spans.at("/2/references/0/spanID").asText()).isEqualTo("0000000000000003");
    JsonNode page = client.json("/api/meshspan/traces/abc").path("spans");
    assertThat(page.at("/2/parentSpanId").asText()).isEqualTo("0000000000000003");
  }

  @Test
  void fractionsOfMicrosecondsAndInternalKindsAreAccepted() {
    assertThat(
            post("""
            [{"traceId":"abc","id":"1","timestamp":1795632949202123.5,"duration":50376.75,
              "annotations":[{"timestamp":1795632949203500.25,"value":"ws"}],
              "tags":{"span.kind":"internal","otel.scope.name":"js.scope"}}]
            """)
                .statusCode())
        .isEqualTo(202);
    assertThat(client.json("/api/v3/traces/abc").at("/result/resourceSpans/0/scopeSpans/0/spans/0"))
        .hasToString(
            """
            {"traceId":"00000000000000000000000000000abc","spanId":"0000000000000001","kind":1,\
            "startTimeUnixNano":"1795632949202123000","endTimeUnixNano":"1795632949252499000",\
            "events":[{"timeUnixNano":"1795632949203500000","name":"ws"}],"status":{}}\
            """);
  }

  @Test
  void piecesOfBothVersionsAreOneSpanForTraceQlAndMetrics() {
    String span = "[{'traceId':'abc','id':'1',%s}]";
    String flushed = "'name':'job','timestamp':1700000000000000";
    String late = span.formatted("'binaryAnnotations':[{'key':'late','value':1}]");
    assertThat(postV1(late).statusCode()).isEqualTo(202);
    String finished = flushed + ",'duration':5000,'tags':{'done':true}";
    for (String fields : List.of(flushed, finished, finished, "'tags':{'later':2}")) {
      assertThat(post(span.formatted(fields).replace('\'', '"')).statusCode()).isEqualTo(202);
    }
    assertThat(client.json("/api/traces/abc").at("/data/0/spans")).hasSize(1);
    String query =
        URLEncoder.encode(
            "{.late=`1` && .done=`true` && .later=`2` && duration=5ms}", StandardCharsets.UTF_8);
    assertThat(
            get(backend.ports().tempo(), "/api/search?start=1699999999&end=1700000001&q=" + query))
        .contains("abc\"");
    assertThat(get(backend.ports().metrics(), "/metrics").lines())
        .filteredOn(line -> line.startsWith("traces_span_metrics_calls_total"))
        .singleElement()
        .asString()
        .contains("job")
        .endsWith(" 1.0");
    assertThat(postV1(CALL).body()).contains("found v2; post it to /api/v2/spans");
  }

  private String get(int port, String path) {
    return client
        .send(HttpRequest.newBuilder(URI.create("http://localhost:" + port + path)).build())
        .body();
  }

  private HttpResponse<String> postV1(String json) {
    URI uri = URI.create("http://localhost:" + backend.ports().zipkin() + "/api/v1/spans");
    return client.send(
        HttpRequest.newBuilder(uri)
            .POST(BodyPublishers.ofString(json.replace('\'', '"')))
            .header("Content-Type", "application/json")
            .build());
  }

  @Test
  void gzipIsAcceptedAndOtherTypesAreNot() {
    byte[] zipped = Client.gzip(CALL.getBytes(StandardCharsets.UTF_8));
    assertThat(
            send(zipped, "Content-Type", "application/json", "Content-Encoding", "gzip")
                .statusCode())
        .isEqualTo(202);
    byte[] plain = CALL.getBytes(StandardCharsets.UTF_8);
    assertThat(send(plain, "Content-Type", "text/plain").statusCode()).isEqualTo(415);
    assertThat(send(plain, "Content-Type", "application/x-thrift").body())
        .isEqualTo("Thrift is Zipkin v1; post it to /api/v1/spans\n");
    assertThat(
            send(
                    Client.gzip(ZipkinCall.inProtobuf()),
                    "Content-Type",
                    PROTOBUF,
                    "Content-Encoding",
                    "gzip")
                .statusCode())
        .isEqualTo(202);
  }

  @Test
  void onlyTheInvalidSpansOfAMessageAreRejected() {
    HttpResponse<String> response =
        post(
            """
            [{"traceId":"abc","id":"1","timestamp":1700000000000001},
             {"traceId":"0","id":"1","timestamp":1700000000000001},
             {"traceId":"abc","id":"3","timestamp":-1}]
            """);
    assertThat(response.statusCode()).isEqualTo(202);
    assertThat(response.body())
        .isEqualTo(
            "spans refused: 1: trace id is not 16 bytes, or all zero (line 2, column 2);"
                + " 1: start time is missing (line 3, column 2)\n");
    assertThat(client.json("/api/v3/services").toString())
        .isEqualTo("{\"services\":[\"unknown_service\"]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{} | line 1, column 1: expected a list of Zipkin spans",
        "[7] | line 1, column 2: span is not an object",
        "[{\"traceId\":[]}] | span.traceId is not a string",
        "[ | the body ends within a list",
        "[{\"binaryAnnotations\":[]}] | found v1; post it to /api/v1/spans",
        "[{\"traceId\":\"a\",\"id\":\"1\",\"timestamp\":9223372036854775807}] | after the year"
      })
  void malformedMessagesAreReportedInOneLine(String body, String expected) {
    HttpResponse<String> response = post(body);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body().lines()).singleElement().asString().contains(expected);
  }

  static List<Long> seeds() {
    return List.of(1L, 2L, Long.getLong("test.seed", 20_261_127L));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("slow")
  void mutatedMessagesGetAResponseAndStoredSpansAreReadable(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < TRIES; i++) {
      byte[] body = CALL.getBytes(StandardCharsets.UTF_8);
      for (int j = 1 + random.nextInt(4); j > 0; j--) {
        body[random.nextInt(body.length)] = (byte) (32 + random.nextInt(95));
      }
      HttpResponse<String> response = send(body, "Content-Type", "application/json");
      assertThat(response.statusCode())
          .as("%s", new String(body, StandardCharsets.UTF_8))
          .isIn(202, 400);
    }
    assertThat(backend.spansReceived()).isPositive();
    assertThat(client.get("/api/meshspan/search?start=0").statusCode()).isEqualTo(200);
  }

  @Test
  void onlyTheInvalidSpansOfAProtobufMessageAreRejected() {
    byte[] trace = {0, 0, 0, 0, 0, 0, 0, 1};
    byte[] list =
        ZipkinCall.list(
            ZipkinCall.span(trace, 1, out -> out.writeFixed64(6, 1_700_000_000_000_001L)),
            ZipkinCall.span(new byte[7], 2, out -> out.writeFixed64(6, 1_700_000_000_000_001L)),
            ZipkinCall.span(trace, 4, out -> out.writeFixed64(6, -1)),
            ZipkinCall.span(trace, 5, out -> out.writeByteArray(2, new byte[3])),
            ZipkinCall.span(trace, 6, out -> out.writeString(5, "x".repeat(2 << 20))));
    HttpResponse<String> response = send(list, "Content-Type", PROTOBUF);
    assertThat(response.statusCode()).isEqualTo(202);
    assertThat(response.body())
        .contains("1: trace id is not 16 bytes")
        .contains("1: a time is after the year 2262")
        .contains("1: parent span id is not 8 bytes")
        .contains("1: span is larger than the limit");
    assertThat(backend.spansReceived()).isEqualTo(1);
  }

  @Test
  void malformedProtobufIsReportedInOneLine() {
    for (byte[] body :
        new byte[][] {{1 << 3 | 2, 5}, {1 << 3 | 4}, {1 << 3 | 2, 2, 3 << 3 | 2, 9}}) {
      HttpResponse<String> response = send(body, "Content-Type", PROTOBUF);
      assertThat(response.statusCode()).isEqualTo(400);
      assertThat(response.body().lines()).singleElement().asString().contains("no ListOfSpans: ");
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("slow")
  void mutatedProtobufGetsAResponseAndStoredSpansAreReadable(long seed) {
    Random random = new Random(seed);
    byte[] whole = ZipkinCall.inProtobuf();
    for (int i = 0; i < TRIES; i++) {
      byte[] body = Arrays.copyOf(whole, whole.length - random.nextInt(4) * random.nextInt(9));
      for (int j = random.nextInt(4); j > 0; j--) {
        body[random.nextInt(body.length)] = (byte) random.nextInt(256);
      }
      HttpResponse<String> response = send(body, "Content-Type", PROTOBUF);
      assertThat(response.statusCode()).as("%s", HexFormat.of().formatHex(body)).isIn(202, 400);
    }
    assertThat(backend.spansReceived()).isPositive();
    JsonNode found = client.json("/api/meshspan/search?start=0&end=9223372036854775807&limit=1500");
    assertThat(found.path("traces")).isNotEmpty();
    for (JsonNode trace : found.path("traces")) {
      String path = "/api/traces/" + trace.path("traceId").asText();
      assertThat(client.get(path).statusCode()).isEqualTo(200);
    }
  }

  private HttpResponse<String> post(String json) {
    return send(json.getBytes(StandardCharsets.UTF_8), "Content-Type", "application/json");
  }

  private HttpResponse<String> send(byte[] body, String... headers) {
    URI uri = URI.create("http://localhost:" + backend.ports().zipkin() + Receivers.ZIPKIN_PATH);
    return client.send(
        HttpRequest.newBuilder(uri)
            .POST(BodyPublishers.ofByteArray(body))
            .headers(headers)
            .build());
  }
}
