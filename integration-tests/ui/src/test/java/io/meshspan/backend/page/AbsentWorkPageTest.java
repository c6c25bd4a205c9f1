package io.meshspan.backend.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.BackendConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Incidents of work that is refused, given up or no longer done. Each begins at second 120. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class AbsentWorkPageTest {
  private static final int ONSET = 120;

  /** Too old for the live diagnosis. */
  private final Instant start = Instant.now().minusSeconds(600);

  private final ObjectNode file = JsonNodeFactory.instance.objectNode();
  private final ArrayNode findings = file.putArray("findings");
  private final Chromium chromium;
  private PageUnderTest page;
  private Person person;

  AbsentWorkPageTest(Chromium chromium) {
    this.chromium = chromium;
  }

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    add("refused-requests", "web", "GET /orders", "web");
    add("stopped-consumer", "mailer", "send orders", "web")
        .put("sentence", "mailer has consumed nothing from Kafka orders for 80 s.");
    add("no-requests", "catalog", "GET /items", "catalog");
    add("abandoned-requests", "web", "GET /orders", "web");
    add("less-work", "catalog", "runtime.status", "catalog");
    add("impaired-work", "catalog", "runtime.status", "catalog");
    file.put("version", 1).put("savedAt", Instant.now().toString());
    Files.writeString(data.resolve("findings.json"), file.toString());
    page = PageUnderTest.on(BackendConfig.onFreePorts().withData(data));
    try (Mesh mesh = new Mesh(page.backend())) {
      for (int second = 0; second < 240; second += 2) {
        mesh.send(traceAt(second));
      }
      mesh.arrives();
    }
    person = new Person(page::url, chromium);
    person.resetsBrowser();
  }

  @AfterAll
  void stop() {
    person.opens("/health/live"); // a live view would keep asking
    page.close();
  }

  private ObjectNode add(String kind, String service, String span, String node) {
    int id = findings.size() + 1;
    Instant since = start.plusSeconds(ONSET);
    ObjectNode json = findings.addObject().put("id", id).put("incident", id).putNull("cause");
    json.put("kind", kind).put("title", kind).put("confidence", "likely").put("sentence", kind);
    json.put("since", since.toString()).put("foundAt", since.toString());
    json.put("until", since.plusSeconds(80).toString()).putArray("subjects").add(service);
    json.putArray("about").addObject().put("type", "service").putArray("names").add(service);
    json.putArray("changes");
    json.putArray("traces").add(Shop.trace(ONSET));
    json.putArray("evidence")
        .addObject()
        .put("trace", Shop.trace(ONSET))
        .put("spanId", TraceScript.spanId(0))
        .put("span", span)
        .put("node", node)
        .put("durationNano", 900_000_000);
    return json;
  }

  private TraceScript traceAt(int second) {
    boolean isHealthy = second < ONSET;
    TraceScript trace = new TraceScript(Shop.trace(second), start.toEpochMilli() + 1_000L * second);
    trace
        .span(-1, "web/1", "GET /orders", "SERVER", 0, isHealthy ? 20_000 : 900_000)
        .with("http.response.status_code", isHealthy ? 200 : 401);
    inQueue(trace.span(0, "web/1", "send orders", "PRODUCER", 1_000, 1_000));
    trace
        .span(0, "catalog/1", "runtime.status", "INTERNAL", 0, 0)
        .with("runtime.socket.writes", 7 * second + 93 * Math.min(second, ONSET));
    if (isHealthy) {
      inQueue(trace.span(1, "mailer/1", "process orders", "CONSUMER", 5_000, 1_000));
      trace.span(0, "catalog/1", "GET /items", "SERVER", 3_000, 1_000);
    }
    return trace;
  }

  private static void inQueue(TraceScript.Line span) {
    span.with("messaging.system", "kafka").with("messaging.destination.name", "orders");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 | Requests/s by status code | 401 | span",
        "2 | Messages/s | consumed by mailer | 0 spans",
        "3 | Requests/s of catalog | GET /items | 0 spans",
        "4 | Mean duration of GET /orders | web | 900 ms",
        "5 | Socket writes/s | catalog | : 7",
        "6 | Socket writes/s | catalog | : 100"
      })
  void eachKindHasItsChart(int id, String chart, String series, String mark) {
    person.opens("/incident/" + id);

    person.sees(chart);
    person.seesMark(series, mark);
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void refusedRequestsLeadToOneOfThem() {
    person.opens("/incident/1");

    person.clicks("a.refused");

    person.seesAtAddress("/trace/" + Shop.trace(ONSET));
  }
}
