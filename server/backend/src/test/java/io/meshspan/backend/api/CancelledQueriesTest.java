package io.meshspan.backend.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.TestServers;
import io.meshspan.backend.api.jaeger.JaegerApi;
import io.meshspan.backend.api.jaeger.v3.JaegerV3Api;
import io.meshspan.backend.api.meshspan.MeshspanApi;
import io.meshspan.backend.api.tempo.TempoApi;
import io.meshspan.query.QueryService;
import io.meshspan.query.statistics.BackendStatistics;
import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Queries whose client disconnects, with a store that waits before each trace. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CancelledQueriesTest {
  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");
  private static final int SPANS = 40_000;
  private static final int LIMIT = 1_500;
  private static final int AT_FIRST = 5;

  private final SpanStore store = new MemoryStore(new StoreLimits(100_000, 100, 1L << 30));
  private final Semaphore gate = new Semaphore(0);
  private final AtomicInteger shown = new AtomicInteger();
  private final AtomicInteger ended = new AtomicInteger();
  private volatile ServiceRequestContext lastRequest;
  private Server page;
  private Server tempo;

  @BeforeAll
  void start() {
    store.append(LongStream.rangeClosed(1, SPANS).mapToObj(this::span).toList());
    QueryService queries = QueryService.of(gated());
    Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
    BackendStatistics figures =
        new BackendStatistics(
            "test",
            0,
            0,
            0,
            0,
            Map.of(),
            Optional.empty(),
            Optional.empty(),
            0,
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            0,
            List.of());
    ServerBuilder ofPage = TestServers.builder().decorator(this::remember);
    new MeshspanApi(queries, () -> figures, List::of, List::of, clock).mount(ofPage);
    new JaegerV3Api(queries).mount(ofPage);
    new JaegerApi(queries, (bytes, problems) -> List.of(), clock).mount(ofPage);
    ServerBuilder ofTempo = TestServers.builder().decorator(this::remember);
    new TempoApi(queries, "test").mount(ofTempo);
    page = ofPage.build();
    page.start().join();
    tempo = ofTempo.build();
    tempo.start().join();
  }

  private Span span(long i) {
    long end = NOW.getEpochSecond() * 1_000_000_000;
    // Each trace has two spans, a parent and its child.
    return Span.builder(new TraceId(0, (i + 1) / 2), new SpanId(i), "raft.commit")
        .parent(i % 2 == 0 ? Optional.of(new SpanId(i - 1)) : Optional.empty())
        .kind(SpanKind.SERVER)
        .times(end - i * 1_000, end)
        .resource(Resource.ofService("node-1"))
        .build();
  }

  private com.linecorp.armeria.common.HttpResponse remember(
      HttpService service,
      ServiceRequestContext context,
      com.linecorp.armeria.common.HttpRequest request)
      throws Exception {
    lastRequest = context;
    return service.serve(context, request);
  }

  private static void waitUntil(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(2)).until(condition);
  }

  /** The store, which waits for the gate before each trace, span or call. */
  private SpanStore gated() {
    return (SpanStore)
        Proxy.newProxyInstance(
            SpanStore.class.getClassLoader(),
            new Class<?>[] {SpanStore.class},
            (proxy, method, arguments) -> {
              if (Set.of("withWarnings", "withPermit", "sum", "sample")
                  .contains(method.getName())) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
              }
              boolean isScan = Set.of("scan", "observe", "calls").contains(method.getName());
              if (isScan) {
                int last = arguments.length - 1;
                arguments[last] = gated(arguments[last]);
              }
              try {
                return method.invoke(store, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              } finally {
                ended.addAndGet(isScan ? 1 : 0);
              }
            });
  }

  private Object gated(Object shownTo) {
    if (shownTo instanceof TraceVisitor visitor) {
      return (TraceVisitor)
          trace -> {
            shown.incrementAndGet();
            gate.acquireUninterruptibly();
            return visitor.visit(trace);
          };
    }
    if (shownTo instanceof ServiceCallObserver observer) {
      return (ServiceCallObserver)
          (caller, callee, calls) -> {
            shown.incrementAndGet();
            gate.acquireUninterruptibly();
            return observer.accept(caller, callee, calls);
          };
    }
    SpanObserver observer = (SpanObserver) shownTo;
    return (SpanObserver)
        span -> {
          shown.incrementAndGet();
          gate.acquireUninterruptibly();
          return observer.accept(span);
        };
  }

  @BeforeEach
  void closeTheGate() {
    gate.drainPermits();
    gate.release(AT_FIRST);
    shown.set(0);
    ended.set(0);
  }

  @AfterEach
  void letEverythingEnd() {
    gate.release(SPANS);
    waitUntil(() -> ended.get() == 1);
  }

  @AfterAll
  void end() {
    CompletableFuture.allOf(page.closeAsync(), tempo.closeAsync()).join();
    store.close();
  }

  /**
   * A query.
   *
   * @param onTempoPort whether it goes to Tempo's port
   * @param shown how many traces, spans or calls a complete scan visits
   */
  private record Query(boolean onTempoPort, int shown, String path) {}

  static List<Query> questions() {
    String v3 =
        "?query.startTimeMin=2026-01-31T00:00:00Z&query.startTimeMax=2026-02-01T00:00:00Z"
            + "&query.searchDepth=1500";
    String range = "start=1769856000&end=1769860801&q=";
    return List.of(
        new Query(false, LIMIT, "/api/traces?service=node-1&limit=1500"),
        new Query(false, SPANS / 2, "/api/dependencies"),
        new Query(false, SPANS, "/api/metrics/calls?service=node-1"),
        new Query(false, LIMIT, "/api/v3/traces" + v3),
        new Query(false, LIMIT, "/api/v3/trace-summaries" + v3),
        new Query(false, LIMIT, "/api/meshspan/search?limit=1500"),
        new Query(true, LIMIT, "/api/search?limit=1500&q=" + encoded("{}")),
        new Query(true, SPANS, "/api/metrics/query_range?" + range + encoded("{} | rate()")),
        new Query(
            true,
            SPANS,
            "/api/metrics/query_range?" + range + encoded("{} | rate() by (span.peer)")),
        new Query(
            true, SPANS, "/api/metrics/query?" + range + encoded("{} | rate() by (span.peer)")));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private int port(Query question) {
    return (question.onTempoPort() ? tempo : page).activeLocalPort();
  }

  /**
   * Armeria cancels a request a second after its HTTP/1 connection closed, so only soak has all.
   */
  static List<Query> questionsOverHttp1() {
    List<Query> all = questions();
    return Boolean.getBoolean("test.soak") ? all : List.of(all.get(0), all.get(all.size() - 1));
  }

  @ParameterizedTest
  @Tag("rounds")
  @MethodSource("questionsOverHttp1")
  @Tag("slow")
  void aScanEndsWhenItsConnectionIsClosed(Query question) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(question))) {
      socket
          .getOutputStream()
          .write(
              ("GET " + question.path() + " HTTP/1.1\r\nHost: localhost\r\n\r\n")
                  .getBytes(StandardCharsets.US_ASCII));
      waitUntil(() -> shown.get() > AT_FIRST);
    }
    endsEarly(question);
  }

  @ParameterizedTest
  @MethodSource("questions")
  void aScanEndsWhenItsRequestIsCancelled(Query question) throws Exception {
    HttpClient http = HttpClient.newHttpClient();
    // The first request is HTTP/1.1 and upgrades the connection.
    assertThat(http.send(request(question, "/nothing"), BodyHandlers.discarding()).version())
        .isEqualTo(HttpClient.Version.HTTP_2);
    CompletableFuture<HttpResponse<Void>> response =
        http.sendAsync(request(question, question.path()), BodyHandlers.discarding());
    waitUntil(() -> shown.get() > AT_FIRST);
    response.cancel(true);
    endsEarly(question);
    assertThat(http.send(request(question, "/nothing"), BodyHandlers.discarding()).statusCode())
        .isEqualTo(404);
  }

  private HttpRequest request(Query question, String path) {
    return HttpRequest.newBuilder(URI.create("http://localhost:" + port(question) + path)).build();
  }

  /** Opens the gate once the server has noticed the cancellation. */
  private void endsEarly(Query question) {
    waitUntil(lastRequest::isCancelled);
    gate.release(SPANS);
    waitUntil(() -> ended.get() == 1);
    assertThat(shown.get()).isLessThan(question.shown());
  }

  @ParameterizedTest
  @MethodSource("questions")
  @Tag("slow")
  void theSameScanCompletesWhenTheClientWaits(Query question) throws Exception {
    gate.release(SPANS);
    HttpResponse<String> response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(
                        URI.create("http://localhost:" + port(question) + question.path()))
                    .build(),
                BodyHandlers.ofString());
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(ended).hasValue(1);
    assertThat(shown.get()).isBetween(question.shown(), question.shown() + 1);
  }
}
