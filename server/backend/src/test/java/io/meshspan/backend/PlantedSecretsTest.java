package io.meshspan.backend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.meshspan.backend.alerting.AlertTarget;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.diagnosis.finding.Confidence;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A service with plain OpenTelemetry has failed for a minute. Each made-up secret in its spans and
 * logs contains "zq7". JSON has ' for ", and ´ for '.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PlantedSecretsTest {
  private static final String ERROR =
      "28P01 for zq7anna@example.com at jdbc:postgresql://db-1:5432/shop?password=zq7pw"
          + " in select a from t where b = ´zq7b´";
  private static final String TRACE = "'trace_id':'%032x'".formatted(10);

  private final long now = Instant.now().getEpochSecond();
  private final List<String> posts = new CopyOnWriteArrayList<>();
  private HttpServer chat;
  private Backend backend;
  private Client client;

  @BeforeAll
  void fail() throws IOException {
    chat = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    chat.createContext(
        "/",
        exchange -> {
          posts.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    chat.start();
    AlertTarget hook = AlertTarget.of("http://127.0.0.1:" + chat.getAddress().getPort() + "/");
    var alerting =
        new AlertingConfig(
            Optional.of(hook), Confidence.POSSIBLE, List.of(), Set.of(), Optional.empty());
    backend = Backend.start(BackendConfig.onFreePorts().withAlerting(alerting));
    client = new Client(backend);
    List<String> spans = new ArrayList<>();
    for (int ago = 360; ago > 0; ago--) {
      spans.add(span(ago));
    }
    send(
        "traces",
        "{'resourceSpans':[{%s,'scopeSpans':[{'spans':[%s]}]}]}",
        String.join(",", spans));
    send(
        "logs",
        "{'resourceLogs':[{%s,'scopeLogs':[{'logRecords':[%s]}]}]}",
        "{'traceId':'%032x','spanId':'%<016x','timeUnixNano':'%d000500000','severityNumber':17,'body':{'stringValue':'retry with Bearer zq7bearer1'}}"
            .formatted(10, now - 10));
    await().atMost(Duration.ofMinutes(1)).until(() -> !posts.isEmpty());
  }

  @AfterAll
  void stop() {
    backend.close();
    chat.stop(0);
  }

  private String span(int ago) {
    String failure =
        ",'status':{'code':2,'message':'token=zq7status'},'attributes':[%s],'events':[{'name':'exception','timeUnixNano':'%d000000000','attributes':[%s]}]"
            .formatted(
                attributes(
                    "db.query.text", "{\\'name\\': \\'zq7name\\'}",
                    "db.query.parameter.0", "zq7parameter",
                    "http.request.header.x-api-key", "two zq7words",
                    "url.query", "key=zq7key&page=2",
                    "app.token", "zq7one zq7two",
                    "url.full", "https://app:zq7url@web/?sig=zq7sig"),
                now - ago,
                attributes(
                    "exception.type",
                    "java.sql.SQLException",
                    "exception.message",
                    ERROR,
                    "exception.stacktrace",
                    "java.sql.SQLException: " + ERROR + "\\n\\tat A.b(A.java:7)"));
    return "{'traceId':'%032x','spanId':'%<016x','name':'GET /','kind':2,'startTimeUnixNano':'%d000000000','endTimeUnixNano':'%<d001000000'%s}"
        .formatted(ago, now - ago, ago > 60 ? "" : failure);
  }

  private static String attributes(String... pairs) {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < pairs.length; i += 2) {
      all.add("{'key':'%s','value':{'stringValue':'%s'}}".formatted(pairs[i], pairs[i + 1]));
    }
    return String.join(",", all);
  }

  private void send(String signal, String request, String items) {
    String resource = "'resource':{'attributes':[" + attributes("service.name", "web") + "]}";
    post(backend.otlpHttpPort(), "/v1/" + signal, request.formatted(resource, items));
  }

  private String post(int port, String path, String json) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"').replace('´', '\'')))
            .build();
    return client.send(request).body();
  }

  @Test
  void anAlertHasTheHostAndTheCodeButNoSecret() {
    assertThat(String.join("\n", posts)).contains("28P01", "db-1:5432").doesNotContain("zq7");
  }

  @Test
  void aPromptHasTheHostAndTheCodeButNoSecret() {
    assertThat(client.json("/api/meshspan/changes?incident=1").get("prompt").asText())
        .contains("28P01", "db-1:5432", "db.query.text={\"name\": ?}")
        .doesNotContain("zq7");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          findings | | db-1:5432
          changes | 'incident':1 | db-1:5432
          search | 'query':'{ status = error } && { span.url.full != nil }' | url.full
          trace_topology | TRACE | ERROR token=
          attribute_values | 'name':'span.db.query.text' | name
          attribute_values | 'name':'span.db.query.parameter.0' | Found: 1
          attribute_values | 'name':'event.exception.message' | Found:
          span_details | TRACE,'span_id':'000000000000000a' | retry with Bearer
          span_details | TRACE,'span_id':'000000000000000a','key':'exception.stacktrace' | A.java:7
          span_details | TRACE,'span_id':'000000000000000a','key':'db.query.text' | name
          """)
  void anAnswerOfMcpHasNoSecret(String tool, String arguments, String kept) {
    String call =
        "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'%s','arguments':{%s}}}"
            .formatted(tool, arguments == null ? "" : arguments.replace("TRACE", TRACE));

    assertThat(post(backend.queryPort(), "/mcp", call)).contains(kept).doesNotContain("zq7");
  }

  @Test
  void theStoredSpanStaysAsItWasReceived() {
    assertThat(client.get("/api/meshspan/traces/%032x".formatted(10)).body()).contains("zq7pw");
  }
}
