package io.meshspan.backend.diagnosis;

import static io.meshspan.backend.SentSpans.entry;
import static io.meshspan.backend.SentSpans.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.SentSpans;
import io.meshspan.backend.alerting.AlertTarget;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.page.ConsumerFaults;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.store.clickhouse.ClickHouseOptions;
import io.meshspan.store.clickhouse.ClickHouseStore;
import io.meshspan.store.clickhouse.TestClickHouse;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Several backends on one ClickHouse, and a receiver of their webhooks. {@link LeaderFailoverTest}
 * has the long scenarios on simulated time.
 */
@Tag("clickhouse")
final class SharedDiagnosisTest {
  private static final String FINDINGS = "/api/meshspan/findings";
  private static final String SILENCES = "/api/meshspan/silences";

  private final Deque<AutoCloseable> toClose = new ArrayDeque<>();

  /** For example {@code firing 1 oslo}, with the incident. */
  private final List<String> posts = new CopyOnWriteArrayList<>();

  private final Set<String> withLines = ConcurrentHashMap.newKeySet();
  private HttpServer webhook;

  @BeforeEach
  void startWebhook() throws IOException {
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          JsonNode post = new ObjectMapper().readTree(exchange.getRequestBody());
          String incident = post.at("/groupLabels/incident").asText();
          String text = post.path("text").asText();
          // The lines of a slow change report follow in one update, which is no repeat.
          boolean hasFirstLines = text.contains("\nChanged: ") && withLines.add(incident);
          if (!(hasFirstLines && text.startsWith("[Update]"))) {
            String subjects = post.at("/alerts/0/labels/subjects").asText();
            posts.add(String.join(" ", post.path("status").asText(), incident, subjects));
          }
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    webhook.start();
  }

  @AfterEach
  void stop() throws Exception {
    while (!toClose.isEmpty()) {
      toClose.pop().close();
    }
    webhook.stop(0);
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    toClose.push(resource);
    return resource;
  }

  private Backend start(ClickHouseOptions options) {
    AlertTarget target = AlertTarget.of("http://127.0.0.1:" + webhook.getAddress().getPort());
    AlertingConfig alerts =
        new AlertingConfig(
            Optional.of(target), Confidence.LIKELY, List.of(), Set.of(), Optional.empty());
    return closeLater(
        Backend.start(BackendConfig.onFreePorts().withClickHouse(options).withAlerting(alerts)));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofMinutes(2)).untilAsserted(assertion);
  }

  private static HttpResponse<String> send(Backend to, String method, String path, String body) {
    URI url = URI.create("http://localhost:" + to.queryPort() + path);
    return new Client(to)
        .send(HttpRequest.newBuilder(url).method(method, BodyPublishers.ofString(body)).build());
  }

  private static List<String> metrics(Backend of) {
    URI url = URI.create("http://localhost:" + of.ports().metrics() + "/metrics");
    return new Client(of).send(HttpRequest.newBuilder(url).build()).body().lines().toList();
  }

  private static boolean leads(Backend backend) {
    return metrics(backend).contains("meshspan_diagnosis_speaker 1.0");
  }

  /** For example {@code 1 stall oslo open}, with the id. */
  private static List<String> findings(Backend of) {
    return new Client(of)
        .json(FINDINGS)
        .path("findings")
        .valueStream()
        .map(
            each ->
                String.join(
                    " ",
                    each.path("id").asText(),
                    each.path("kind").asText(),
                    each.at("/subjects/0").asText(),
                    each.has("silencedBy")
                        ? "silenced"
                        : each.hasNonNull("until") ? "over" : "open"))
        .toList();
  }

  private static List<String> blindSpots(Backend of) {
    return new Client(of).json(FINDINGS).path("notWatched").findValuesAsText("reason");
  }

  /** A post may be repeated if the leader dies before it has recorded the delivery. */
  private static void awaitRecordedDeliveries(ClickHouseOptions options) {
    try (ClickHouseStore store = ClickHouseStore.open(options)) {
      JsonDocuments documents = new JsonDocuments(store.documents());
      eventually(
          () ->
              assertThat(documents.read(LeaderTerm.ALERTS, json -> json.path("unsent").size()))
                  .contains(0));
    }
  }

  @Test
  void successorsKeepIncidentsAndSilencesAndRepeatNoAlert() throws IOException {
    ClickHouseOptions options = TestClickHouse.shared().newDatabase();
    Relay one = closeLater(new Relay(options.urls().get(0)));
    Relay two = closeLater(new Relay(options.urls().get(1)));
    Backend first = start(options.withUrls(List.of(one.url(), two.url())));
    eventually(() -> assertThat(leads(first)).isTrue());
    Backend second = start(options);
    Backend third = start(options);
    SendingNodes nodes = closeLater(new SendingNodes(third));
    String silence =
        Client.parse(send(third, "POST", SILENCES, "{\"subject\":\"lima\",\"for\":\"1h\"}").body())
            .path("id")
            .asText();
    nodes.stall("oslo");
    eventually(() -> assertThat(posts).containsExactly("firing 1 oslo"));
    eventually(() -> assertThat(new Client(first).get(SILENCES).body()).contains(silence));
    nodes.stall("lima");
    eventually(
        () ->
            assertThat(findings(third))
                .containsExactly("1 stall oslo open", "2 stall lima silenced"));
    assertThat(metrics(third)).noneMatch(line -> line.startsWith("meshspan_findings"));
    new ConsumerFaults(System.currentTimeMillis(), 0).sendTo(third, 0, 0);
    eventually(
        () ->
            assertThat(metrics(first))
                .contains(
                    "meshspan_consumer_group_members{group=\"billing\",mesh=\"events\"} 2.0"));
    assertThat(metrics(second)).noneMatch(line -> line.startsWith("meshspan_consumer"));
    awaitRecordedDeliveries(options);

    one.close();
    two.close();
    nodes.stall("pune");

    eventually(() -> assertThat(posts).containsExactly("firing 1 oslo", "firing 3 pune"));
    assertThat(blindSpots(first)).contains("store_unreachable");
    first.close();
    Backend leader = leads(second) ? second : third;
    Backend last = leads(second) ? third : second;
    assertThat(findings(leader))
        .containsExactly("1 stall oslo open", "2 stall lima silenced", "3 stall pune open");
    awaitRecordedDeliveries(options);

    leader.close();
    assertThat(send(last, "DELETE", SILENCES + "/" + silence, "").statusCode()).isEqualTo(200);

    eventually(
        () -> assertThat(posts).containsExactly("firing 1 oslo", "firing 3 pune", "firing 2 lima"));
  }

  @Test
  @Tag("soak")
  void aLeaderThatLosesAShardWhichOthersReachStepsDown() throws IOException {
    ClickHouseOptions options = TestClickHouse.shared().newDatabase();
    Relay relay = closeLater(new Relay(options.urls().get(0)));
    Backend first = start(options.withUrls(List.of(relay.url(), options.urls().get(1))));
    eventually(() -> assertThat(leads(first)).isTrue());
    Backend second = start(options);

    relay.close();

    eventually(() -> assertThat(List.of(leads(first), leads(second))).containsExactly(false, true));
  }

  private static void send(Backend to, String service, String replica, Span.Builder span) {
    ExportTraceServiceRequest.Builder request = SentSpans.of(service, span).toBuilder();
    request
        .getResourceSpansBuilder(0)
        .getResourceBuilder()
        .addAttributes(entry("service.instance.id", text(replica)));
    HttpResponse<String> response =
        new Client(to)
            .post(request.build().toByteArray(), "Content-Type", "application/x-protobuf");
    assertThat(response.statusCode()).isEqualTo(200);
  }

  private static Span.Builder call(long trace, long id, Span.SpanKind kind, String host) {
    return SentSpans.span(id, "GET")
        .setTraceId(SentSpans.bytes(0, trace))
        .setKind(kind)
        .addAttributes(entry("server.address", text(host)))
        .addAttributes(entry("server.port", text("80")));
  }

  /** Trace 1 is an answered call. Trace 3 is a call to another replica, which sends no span. */
  private static void sendCalls(Backend clients, Backend servers) {
    send(clients, "web", "w1", call(1, 1, Span.SpanKind.SPAN_KIND_CLIENT, "a"));
    Span.Builder answer = call(1, 2, Span.SpanKind.SPAN_KIND_SERVER, "a");
    send(servers, "stock", "s1", answer.setParentSpanId(SentSpans.bytes(1)));
    send(servers, "stock", "s2", call(2, 3, Span.SpanKind.SPAN_KIND_SERVER, "b"));
    send(clients, "web", "w1", call(3, 4, Span.SpanKind.SPAN_KIND_CLIENT, "b"));
  }

  private static List<String> nodesOfTrace(Backend backend, long trace) {
    return new Client(backend)
        .json("/api/meshspan/traces/%032x".formatted(trace))
        .findValuesAsText("node");
  }

  @Test
  void aBackendThatHasReceivedNothingNamesNodesAndCalleesAsAnEmbeddedOne() {
    ClickHouseOptions options = TestClickHouse.shared().newDatabase();
    Backend embedded = closeLater(Backend.start(BackendConfig.onFreePorts()));
    Backend leader = start(options);
    eventually(() -> assertThat(leads(leader)).isTrue());
    Backend other = start(options);
    sendCalls(embedded, embedded);
    sendCalls(leader, other);

    Backend fresh = start(options);

    assertThat(nodesOfTrace(embedded, 3)).contains("stock s2");
    eventually(() -> assertThat(nodesOfTrace(fresh, 3)).isEqualTo(nodesOfTrace(embedded, 3)));
    assertThat(nodesOfTrace(fresh, 1)).isEqualTo(nodesOfTrace(embedded, 1)).contains("stock s1");
    assertThat(Stream.of(leader, other, fresh).flatMap(each -> metrics(each).stream()))
        .filteredOn(line -> line.startsWith("traces_service_graph_request_total{client=\"web\""))
        .singleElement()
        .matches(line -> line.contains("server=\"stock\"") && line.endsWith(" 1.0"));
  }

  @Test
  @Tag("soak")
  void outagesOfShardsAreNoFaultsOfNodesAndHideNone() throws IOException {
    TestClickHouse clickHouse = closeLater(TestClickHouse.start(2));
    ClickHouseOptions options = clickHouse.newDatabase();
    Backend leader = start(options);
    eventually(() -> assertThat(leads(leader)).isTrue());
    Backend other = start(options);
    SendingNodes nodes = closeLater(new SendingNodes(other));
    nodes.start("oslo", "lima", "pune", "kyiv", "baku");
    awaitRequests(nodes, 30);

    clickHouse.shard(0).kill();
    awaitRequests(nodes, 35); // a node is missed late in its first 15 s
    eventually(() -> assertThat(blindSpots(other)).isEmpty());
    nodes.kill("baku");

    eventually(() -> assertThat(posts).containsExactly("firing 1 baku"));
    awaitRecordedDeliveries(options);

    clickHouse.shard(1).kill();
    eventually(() -> assertThat(blindSpots(other)).contains("store_unreachable"));
    assertThat(send(other, "POST", SILENCES, "{\"subject\":\"x\",\"for\":\"1h\"}").statusCode())
        .isEqualTo(503);
    nodes.holdBack("oslo", 40);
    clickHouse.shard(0).start();
    clickHouse.shard(1).start();
    awaitRequests(nodes, 45);
    eventually(() -> assertThat(blindSpots(other)).isEmpty());

    assertThat(findings(other)).containsExactly("1 silent baku open");
    assertThat(posts).hasSize(1);
    assertThat(send(other, "POST", "/api/meshspan/forget", "{\"node\":\"baku\"}").statusCode())
        .isEqualTo(200);
    eventually(() -> assertThat(posts).containsExactly("firing 1 baku", "resolved 1 baku"));
  }

  private static void awaitRequests(SendingNodes nodes, int count) {
    int target = nodes.acceptedRequests() + count;
    eventually(() -> assertThat(nodes.acceptedRequests()).isGreaterThanOrEqualTo(target));
  }
}
