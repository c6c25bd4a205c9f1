package io.meshspan.backend.api.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules of each revision, on the wire. Bodies have ' for ", and headers are name=value. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class McpProtocolTest {
  private static final String META =
      "'_meta':{'io.modelcontextprotocol/protocolVersion':'2026-07-28','io.modelcontextprotocol/clientCapabilities':{}}";
  private static final String VERSION = "MCP-Protocol-Version=";
  private static final String CURRENT = VERSION + "2026-07-28 Mcp-Method=";
  private static final String INITIALIZED =
      "{'jsonrpc':'2.0','method':'notifications/initialized'}";
  private static final String PING = request("ping", "");
  private static final String LIST = request("tools/list", META);
  private static final String CALL = request("tools/call", "'name':'traceql_help'," + META);

  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final Client client = new Client(backend);

  @AfterAll
  void stop() {
    backend.close();
  }

  private static String request(String method, String params) {
    return "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':{" + params + "}}";
  }

  private HttpResponse<String> post(String body, String headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + backend.queryPort() + "/mcp"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    Stream.of(headers.split(" "))
        .filter(each -> !each.isEmpty())
        .forEach(each -> request.headers(each.split("=", 2)));
    return client.send(request.build());
  }

  private JsonNode result(String body, String headers) {
    HttpResponse<String> response = post(body, headers);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return Client.parse(response.body()).required("result");
  }

  @Test
  void discoveryNamesAllRevisionsAndTheServer() {
    JsonNode result = result(request("server/discover", META), CURRENT + "server/discover");

    assertThat(result.get("supportedVersions"))
        .map(JsonNode::asText)
        .containsExactly("2026-07-28", "2025-11-25", "2025-06-18", "2025-03-26", "2024-11-05");
    assertThat(result.at("/capabilities/tools").isObject()).isTrue();
    assertThat(result.at("/_meta/io.modelcontextprotocol~1serverInfo/name").asText())
        .isEqualTo("meshspan");
    assertThat(result.get("ttlMs").asLong()).isPositive();
  }

  @Test
  void onlyResultsOfTheCurrentRevisionHaveItsFields() {
    assertThat(result(LIST, CURRENT + "tools/list").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("tools", "resultType", "ttlMs", "cacheScope", "_meta");
    assertThat(result(request("tools/list", ""), VERSION + "2025-11-25").fieldNames())
        .toIterable()
        .containsExactly("tools");
  }

  @ParameterizedTest
  @CsvSource({"traceql_help", "=?base64?dHJhY2VxbF9oZWxw?="})
  void aCallNeedsNoHandshake(String name) {
    JsonNode result = result(CALL, CURRENT + "tools/call Mcp-Name=" + name);

    assertThat(result.get("resultType").asText()).isEqualTo("complete");
    assertThat(result.at("/content/0/text").asText()).startsWith("TraceQL selects spans");
  }

  @ParameterizedTest
  @CsvSource({
    "2024-11-05, 2024-11-05",
    "2025-03-26, 2025-03-26",
    "2025-06-18, 2025-06-18",
    "2025-11-25, 2025-11-25",
    "2026-07-28, 2025-11-25",
    "1999-01-01, 2025-11-25"
  })
  void theHandshakeAgreesOnARevisionThatHasOne(String requested, String agreed) {
    JsonNode result = result(request("initialize", "'protocolVersion':'" + requested + "'"), "");

    assertThat(result.get("protocolVersion").asText()).isEqualTo(agreed);
  }

  Stream<Arguments> mistakes() {
    String call = CURRENT + "tools/call";
    return Stream.of(
        arguments("", "", 400, -32700),
        arguments(PING + PING, "", 400, -32700),
        arguments("null", "", 400, -32600),
        arguments("{'id':1,'method':'ping'}", "", 400, -32600),
        arguments(PING.replace("1", "null"), "", 400, -32600),
        arguments(PING.replace("{}", "[]"), "", 400, -32600),
        arguments("[]", "", 400, -32600),
        arguments("[" + (PING + ",").repeat(100) + PING + "]", "", 400, -32600),
        arguments("[" + PING + "]", VERSION + "2025-06-18", 400, -32600),
        arguments("[" + LIST + "]", CURRENT + "tools/list", 400, -32600),
        arguments(request("nothing", ""), "", 200, -32601),
        arguments(request("initialize", ""), "", 200, -32602),
        arguments(request("tools/call", ""), "", 200, -32602),
        arguments(request("tools/call", "'name':'nodes','arguments':[]"), "", 200, -32602),
        arguments(request("tools/list", "'cursor':'x'"), "", 200, -32602),
        arguments(PING, VERSION + "1999-01-01", 400, -32022),
        arguments(INITIALIZED, VERSION + "latest", 400, -32022),
        arguments(request("ping", META), CURRENT + "ping", 404, -32601),
        arguments(request("initialize", META), CURRENT + "initialize", 404, -32601),
        arguments(request("server/discover", ""), "", 400, -32602),
        arguments(request("tools/list", ""), CURRENT + "tools/list", 400, -32602),
        arguments(LIST.replace("clientCapabilities", "x"), CURRENT + "tools/list", 400, -32602),
        arguments(CALL.replace("traceql_help", "x"), call + " Mcp-Name=x", 400, -32602),
        arguments(LIST, "Mcp-Method=tools/list", 400, -32020),
        arguments(LIST, VERSION + "2026-07-28", 400, -32020),
        arguments(LIST, VERSION + "2025-11-25 Mcp-Method=tools/list", 400, -32020),
        arguments(LIST, call, 400, -32020),
        arguments(CALL, call, 400, -32020),
        arguments(CALL, call + " Mcp-Name=nodes", 400, -32020),
        arguments(CALL, call + " Mcp-Name=traceql_help Mcp-Name=nodes", 400, -32020),
        arguments(CALL, call + " Mcp-Name==?base64?!?=", 400, -32020));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aMistakeGetsItsStatusAndCode(String body, String headers, int status, int code) {
    HttpResponse<String> response = post(body, headers);

    assertThat(Client.parse(response.body()).at("/error/code").asInt()).isEqualTo(code);
    assertThat(response.statusCode()).isEqualTo(status);
  }

  @Test
  void anUnknownRevisionIsAnsweredWithTheSupportedOnes() {
    JsonNode response =
        Client.parse(post(LIST.replace("2026", "2099"), VERSION + "2099-07-28").body());

    assertThat(response.get("id").asInt()).isEqualTo(1);
    assertThat(response.at("/error/data/requested").asText()).isEqualTo("2099-07-28");
    assertThat(response.at("/error/data/supported/0").asText()).isEqualTo("2026-07-28");
  }

  @Test
  void aBatchGetsAResponseForEachRequest() {
    String batch = "[" + PING + "," + INITIALIZED + ",7," + PING.replace("1", "'b'") + "]";
    HttpResponse<String> response = post(batch, VERSION + "2025-03-26");

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(Client.parse(response.body()))
        .map(each -> each.get("id") + (each.has("result") ? " result" : " error"))
        .containsExactly("1 result", "null error", "\"b\" result");
    assertThat(post("[1]", "").statusCode()).isEqualTo(400);
  }

  @Test
  void notificationsAndResponsesAreAcceptedWithoutABody() {
    assertThat(
            Stream.of(INITIALIZED, "[" + INITIALIZED + "]", "{'jsonrpc':'2.0','id':1,'result':{}}"))
        .map(body -> post(body, ""))
        .allMatch(response -> response.statusCode() == 202 && response.body().isEmpty());
  }

  @Test
  void aPageOfAnotherOriginIsRefused() {
    assertThat(post(PING, "Origin=https://other.example").statusCode()).isEqualTo(403);
  }
}
