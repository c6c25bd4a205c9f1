package io.meshspan.backend.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a store on disk, web has failed for the last of six minutes. JSON has ' for ". */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ChangesOfABackendTest {
  private static final String ROUTE = "/api/meshspan/changes?";
  private static final String LINE = "web: pool is closed: GET / failed 60 of ";

  private final long now = Instant.now().getEpochSecond();
  private Backend backend;
  private Client client;

  @BeforeAll
  void sendSpans(@TempDir Path data) {
    backend = Backend.start(BackendConfig.onFreePorts().withData(data));
    client = new Client(backend);
    List<String> spans = new ArrayList<>();
    for (int ago = 360; ago > 0; ago--) {
      String status = ago > 60 ? "" : ",'status':{'code':2,'message':'pool is closed'}";
      spans.add(span(ago, "GET /", ",'kind':2" + status));
    }
    spans.add(span(400, "runtime.open_span", ",'parentSpanId':'00000000000000aa'"));
    spans.add(
        span(
            0,
            "mape_k.cycle",
            ",'attributes':[" + attribute("mape_k.cycle.outcome", "failed") + "]"));
    String resource =
        attribute("service.name", "web") + "," + attribute("service.instance.id", "web-7f9c");
    String json =
        "{'resourceSpans':[{'resource':{'attributes':[%s]},'scopeSpans':[{'spans':[%s]}]}]}";
    client.postJson(json.formatted(resource, String.join(",", spans)).replace('\'', '"'));
    await().until(() -> client.json("/api/meshspan/findings").at("/findings").has(0));
  }

  @AfterAll
  void stop() {
    backend.close();
  }

  private String span(int ago, String name, String more) {
    return "{'traceId':'%032x','spanId':'%<016x','name':'%s','startTimeUnixNano':'%d000000000','endTimeUnixNano':'%<d001000000'%s}"
        .formatted(ago + 1, name, now - ago, more);
  }

  private static String attribute(String key, String value) {
    return "{'key':'" + key + "','value':{'stringValue':'" + value + "'}}";
  }

  private String tool(String name, String arguments) {
    String call =
        "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'%s','arguments':{%s}}}";
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + backend.queryPort() + "/mcp"))
            .header("Content-Type", "application/json")
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    call.formatted(name, arguments).replace('\'', '"')))
            .build();
    return Client.parse(client.send(request).body()).at("/result/content/0/text").asText();
  }

  @Test
  void aReportHasAChartAndAnExampleForEachLine() {
    JsonNode report = client.json(ROUTE + "service=web&start=" + (now - 90) + "000000000");
    JsonNode line = report.at("/changes/0");

    assertThat(line.get("type").asText()).isEqualTo("failing");
    assertThat(line.get("atUnixNano").asText()).isEqualTo((now - 60) + "000000000");
    assertThat(line.at("/chart/values").toString()).contains("0.0", "100.0");
    assertThat(client.get("/api/meshspan/traces/" + line.get("traceId").asText()).body())
        .contains("pool is closed");
    assertThat(report.get("prompt").asText()).contains(LINE, "Root cause:");
  }

  @Test
  void aYoungStoreIsComparedWithItsBeginning() {
    // The zone's name depends on the JDK's locale data, so this checks the time itself.
    String onset =
        DateTimeFormatter.ofPattern("HH:mm:ss")
            .format(Instant.ofEpochSecond(now - 60).atOffset(ZoneOffset.ofHours(9)));

    assertThat(client.get(ROUTE + "format=text&timeZone=Asia/Tokyo").body()).contains(onset, LINE);
  }

  @Test
  void thePromptOfAnIncidentHasItsAlert() {
    assertThat(client.get(ROUTE + "format=prompt&incident=1").body())
        .contains("\nAlert: ", "\nChanges from ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          incident=99        | 404 | There is no incident 99
          incident=one       | 400 | 'incident'
          incident=1&start=0 | 400 | an incident has its own time
          service=wbe        | 404 | Choose from: web
          mesh=eu            | 404 | There is no cluster "eu"
          format=xml         | 400 | 'format'
          timeZone=Mars      | 400 | must be like Europe/Oslo
          """)
  void aMistakeIsNotAnEmptyReport(String query, int status, String message) {
    HttpResponse<String> response = client.get(ROUTE + query);

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains(message);
  }

  @Test
  void mcpPointsToTheToolWhichHasExampleTraces() {
    assertThat(tool("findings", "")).contains("Next, call changes");
    assertThat(tool("changes", "")).contains(LINE, "Example traces, by line: 1 0000");
    assertThat(tool("changes", "'incident':99")).contains("There is no incident 99");
  }

  @ParameterizedTest
  @CsvSource({"web", "web-7f9c", "7f9c"})
  void aNodeIsFoundByItsInstance(String name) {
    assertThat(tool("node", "'name':'" + name + "'")).startsWith("web");
  }

  @Test
  void aReportOnAnUnfinishedSpanHasDetailsLikeThatSpan() {
    String ids = "'trace_id':'%x','span_id':'%016x'";

    assertThat(tool("span_details", ids.formatted(401, 401))).contains("runtime.open_span");
    assertThat(tool("span_details", ids.formatted(401, 0xaa))).contains("unnamed span");
  }
}
