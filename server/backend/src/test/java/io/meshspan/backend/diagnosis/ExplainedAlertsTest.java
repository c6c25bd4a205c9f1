package io.meshspan.backend.diagnosis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.meshspan.backend.alerting.AlertTarget;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.changes.AlertExplanations;
import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.backend.changes.LanguageModel;
import io.meshspan.backend.changes.Suggestion;
import io.meshspan.backend.changes.Suggestions;
import io.meshspan.backend.changes.Suggestions.Outcome;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.query.QueryService;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Services become slow on simulated time, and a webhook gets changes and suggestions. */
final class ExplainedAlertsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ANSWER =
      """
      {"choices": [{"message": {"content": "Root cause: web is slow.\\nNext step: Profile it.\\nLines: 1"}}],
       "usage": {"prompt_tokens": 400, "completion_tokens": 20}}
      """;

  private final SimulatedTime time = new SimulatedTime();
  private final SpanStore store = new MemoryStore(new StoreLimits(100_000, 100, 1 << 28));
  private final QueryService queries = QueryService.of(store);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<String> posts = new CopyOnWriteArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Set<String> slow = new HashSet<>();
  private volatile CompletableFuture<String> response = CompletableFuture.completedFuture(ANSWER);
  private volatile int status = 200;
  private HttpServer server;
  private LocalDiagnosis diagnosis;
  private Suggestions suggestions;
  private AlertExplanations explanations;
  private boolean isPolling = true;
  private long lastId;

  @TempDir Path data;

  @BeforeEach
  void startServers() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext(
        "/hook",
        exchange -> {
          posts.add(JSON.readTree(exchange.getRequestBody()).path("text").asText());
          respond(exchange, 200, "ok");
        });
    server.createContext(
        "/v1/chat/completions",
        exchange -> {
          String key = exchange.getRequestHeaders().getFirst("Authorization");
          requests.add(key + " " + JSON.readTree(exchange.getRequestBody()));
          respond(exchange, status, response.join());
        });
    server.start();
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(body.getBytes(UTF_8));
    exchange.close();
  }

  @AfterEach
  void stop() {
    response.complete("");
    diagnosis.close();
    explanations.close();
    server.stop(0);
    threads.shutdown();
    store.close();
  }

  /** Starts the parts of a backend, without a model if it may send no request. */
  private void start(int requestsPerHour) {
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    DiagnosisSettings settings = DiagnosisSettings.DEFAULTS;
    diagnosis = new LocalDiagnosis(time, Optional.of(data), settings, any -> {});
    Supplier<ChangeReports> reports =
        () -> ChangeReports.of(queries, diagnosis, settings, time.now());
    AlertTarget endpoint = AlertTarget.of(url + "/v1").withHeader("Authorization: Bearer key-1");
    suggestions =
        new Suggestions(
            Optional.of(new LanguageModel(endpoint, "small", requestsPerHour, 4_096))
                .filter(any -> requestsPerHour > 0),
            diagnosis,
            diagnosis.silences(),
            reports,
            diagnosis.suggestionStore());
    explanations = new AlertExplanations(reports, suggestions, time.monitor("changes"));
    diagnosis.start(
        new AlertingConfig(
            Optional.of(AlertTarget.of(url + "/hook")),
            Confidence.LIKELY,
            List.of(),
            Set.of(),
            Optional.empty()),
        URI.create("http://page"),
        explanations);
  }

  private void run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      List<Span> batch = Stream.of("web", "mail").map(this::request).toList();
      var unused = store.append(batch);
      diagnosis.onStored(batch);
      time.advance(Duration.ofSeconds(1));
      if (isPolling) {
        suggestions.poll();
      }
    }
    await().until(() -> diagnosis.deliveries().get(0).pending() == 0);
  }

  private Span request(String service) {
    lastId++;
    return Span.builder(new TraceId(1, lastId), new SpanId(lastId), "GET /")
        .kind(SpanKind.SERVER)
        .times(time.now() - (slow.contains(service) ? 900_000_000 : 10_000_000), time.now())
        .resource(new Resource(List.of(Attribute.of("service.name", service))))
        .build();
  }

  private void slowDown(String service) {
    run(120);
    slow.add(service);
    run(90);
  }

  private Optional<Suggestion> suggestion() {
    return suggestions.about(Incident.of(diagnosis.findings()).get(0));
  }

  @Test
  void anAlertAboutASymptomHasItsChangesAndNothingIsSentWithoutAModel() {
    start(0);
    slowDown("web");

    assertThat(posts.get(0))
        .startsWith("[Firing]")
        .containsPattern("Changed: .* slower web: GET /: 10 ms → ");
    assertThat(requests).isEmpty();
  }

  @Test
  void aSuggestionFollowsTheFirstAlertAsAnUpdate() {
    start(20);
    slowDown("web");
    run(300);

    assertThat(posts.get(0)).doesNotContain("Suggestion");
    assertThat(posts)
        .filteredOn(it -> it.contains("Suggestion"))
        .singleElement()
        .asString()
        .startsWith("[Update]")
        .contains("Suggestion of small: web is slow. Next: Profile it.");
    assertThat(requests)
        .singleElement()
        .asString()
        .startsWith("Bearer key-1 {\"model\":\"small\"")
        .contains("Alert: Slow service", "slower    web: GET /");
    assertThat(
            List.of(
                suggestions.count(Outcome.ANSWERED),
                suggestions.inputTokens(),
                suggestions.outputTokens()))
        .containsExactly(1L, 400L, 20L);
  }

  @Test
  void aSuggestionSurvivesARestartWithoutAnotherRequest() {
    start(20);
    slowDown("web");
    Suggestion before = suggestion().orElseThrow();
    diagnosis.close();
    start(20);
    run(90);

    assertThat(suggestion()).contains(before);
    assertThat(requests).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          401 | key-1 is wrong                                                 | FAILED
          200 | <html>                                                         | FAILED
          200 | {"error": "none"}                                              | FAILED
          200 | {"choices": [{"message": {"content": null}}]}                  | DROPPED
          200 | {"choices": [{"message": {"content": "la la la"}}]}            | DROPPED
          200 | {"choices": [{"message": {"content": "Root cause: unknown"}}]} | UNKNOWN
          """)
  void aModelWithoutAnAnswerChangesNoAlertAndIsNotAskedAgain(
      int code, String body, Outcome outcome) {
    status = code;
    response = CompletableFuture.completedFuture(body);
    start(20);
    slowDown("web");
    run(120);

    assertThat(posts).map(it -> it.split(" ", 2)[0]).containsExactly("[Firing]", "[Update]");
    assertThat(posts.get(1)).contains("very likely").doesNotContain("Suggestion");
    assertThat(requests).hasSize(1);
    assertThat(suggestions.count(outcome)).isOne();
  }

  @Test
  void aTransientErrorIsRetriedAlsoAfterARestart() {
    status = 429;
    start(20);
    slowDown("web");
    assertThat(requests).hasSize(1);
    diagnosis.close();
    status = 200;
    start(20);
    run(180);

    assertThat(suggestion().orElseThrow().rootCause()).isEqualTo("web is slow.");
    assertThat(requests).hasSize(2);
  }

  @Test
  void aModelThatStaysDownGetsThreeRequests() {
    status = 503;
    start(20);
    slowDown("web");
    run(300);

    assertThat(requests).hasSize(3);
    assertThat(suggestion()).isEmpty();
  }

  @Test
  void alertsFireAndResolveWhileTheModelHangs() {
    response = new CompletableFuture<>();
    isPolling = false;
    start(20);
    slowDown("web");
    CompletableFuture<Duration> asking = CompletableFuture.supplyAsync(suggestions::poll, threads);
    await().until(() -> requests.size() == 1);
    slow.clear();
    slowDown("mail");
    run(300);

    assertThat(asking).isNotDone();
    assertThat(posts).anyMatch(it -> it.matches("(?s)\\[Resolved].*web.*"));
    assertThat(posts).anyMatch(it -> it.matches("(?s)\\[Firing].*mail.*"));
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 2"})
  void theLimitOfAnHourHoldsAcrossARestart(int limit, int expected) {
    start(limit);
    slowDown("web");
    diagnosis.close();
    start(limit);
    slowDown("mail");

    assertThat(requests).hasSize(expected);
  }
}
