package io.meshspan.query.services;

import static io.meshspan.query.services.TestTraces.MILLI;
import static io.meshspan.query.services.TestTraces.MINUTE;
import static io.meshspan.store.model.SpanKind.CLIENT;
import static io.meshspan.store.model.SpanKind.CONSUMER;
import static io.meshspan.store.model.SpanKind.INTERNAL;
import static io.meshspan.store.model.SpanKind.PRODUCER;
import static io.meshspan.store.model.SpanKind.SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.QueryService;
import io.meshspan.query.services.TestTraces.Draft;
import io.meshspan.store.CollectedTempDirs;
import io.meshspan.store.disk.DiskStore;
import io.meshspan.store.disk.DiskStoreOptions;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.node.MeshId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class ServiceMapTest {
  private static final String[] POSTGRES = {"db.system.name=postgresql", "db.namespace=orders"};
  private static final String[] KAFKA = {
    "messaging.system=kafka", "messaging.destination.name=paid"
  };

  private final TestTraces traces = new TestTraces();

  @TempDir(factory = CollectedTempDirs.class)
  Path directory;

  /** Reads from a segment, which omits the attributes that the map does not ask for. */
  private ServiceMap map() {
    DiskStoreOptions options = DiskStoreOptions.standard().memTableSpans(1);
    try {
      Path data = Files.createTempDirectory(directory, "store");
      try (DiskStore store = DiskStore.open(data, options)) {
        store.append(traces.spans());
      }
      try (DiskStore store = DiskStore.open(data, options)) {
        assertThat(store.segmentSpans()).isEqualTo(store.counts().spans());
        return ServiceMap.of(QueryService.of(store), MINUTE);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Each as its ends, then errors and count. */
  private static List<String> edges(ServiceMap map) {
    return map.edges().stream()
        .map(each -> each.from() + " > " + each.to() + counts(each.figures()))
        .toList();
  }

  private static List<String> nodes(ServiceMap map) {
    return map.nodes().stream()
        .map(
            each ->
                (each.isEntry() ? "entry" : each.component().type().text())
                    + " "
                    + each.name()
                    + counts(each.figures()))
        .toList();
  }

  private static String counts(Figures figures) {
    return " " + Math.round(figures.errors()) + "/" + Math.round(figures.count());
  }

  private Draft callFromWeb(long at, String... attributes) {
    return traces
        .request("web", "GET /", at, at + 100)
        .child("web", CLIENT, "GET", at + 10, at + 90)
        .with(attributes);
  }

  @Test
  void aServiceHasTheFiguresOfItsRequestsAndAnEdgeThoseOfItsClientSpans() {
    Draft slow = null;
    for (long i = 1; i <= 20; i++) {
      Draft served =
          callFromWeb(i * 1_000)
              .child(
                  "stock,service.instance.id=" + i % 2,
                  SERVER,
                  "GET /items",
                  i * 1_000 + 20,
                  i * 1_000 + 20 + i);
      served.child("stock", CLIENT, "SELECT", i * 1_000 + 20, i * 1_000 + 21).with(POSTGRES);
      slow = i == 19 ? served.failed() : slow;
    }

    ServiceMap map = map();

    assertThat(nodes(map))
        .containsExactly("service stock 1/20", "entry web 0/20", "database PostgreSQL orders 0/20");
    assertThat(edges(map)).containsExactly("stock > PostgreSQL orders 0/20", "web > stock 0/20");
    assertThat(map.nodes().get(0).replicas()).isEqualTo(2);
    Figures stock = map.nodes().get(0).figures();
    assertThat(stock.rate()).isEqualTo(20 / 60.0);
    assertThat(List.of(stock.p50Nanos(), stock.p95Nanos())).containsExactly(10 * MILLI, 19 * MILLI);
    assertThat(stock.slowTrace()).isEqualTo(stock.failedTrace()).contains(slow.trace);
    assertThat(map.edges().get(1).figures().p50Nanos()).isEqualTo(80 * MILLI);
    assertThat(map.precision()).isEqualTo(new Precision(1, false));
  }

  @Test
  void aTrendHasTheFiguresOfEachStepAndIsGivenOnlyOnRequest() {
    traces.request("web", "GET /", 1_100, 1_120);
    traces.request("web", "GET /", 1_500, 1_540).failed();
    try (MemoryStore store = new MemoryStore(StoreLimits.ofThisJvm())) {
      store.append(traces.spans());
      QueryService queries = QueryService.of(store);

      Trend trend = ServiceMap.withTrends(queries, MINUTE).nodes().get(0).trend().orElseThrow();

      assertThat(trend.rate()).hasSize(60).startsWith(0f, 2f, 0f);
      assertThat(trend.errorShare()).startsWith(0f, 0.5f, 0f);
      assertThat(trend.p95Millis()).startsWith(0f, 40f, 0f);
      assertThat(ServiceMap.of(queries, MINUTE).nodes().get(0).trend()).isEmpty();
    }
  }

  @Test
  void onlySpansThatStartInTheRangeCount() {
    callFromWeb(-5).child("stock", SERVER, "GET", 20, 30);
    callFromWeb(59_995).child("stock", SERVER, "GET", 60_020, 60_030);

    assertThat(nodes(map())).containsExactly("service stock 0/1", "entry web 0/1");
    assertThat(edges(map())).containsExactly("web > stock 0/1");
  }

  @ParameterizedTest
  @CsvSource({
    "http.response.status_code=404, true, 0",
    "http.status_code=429, true, 0",
    "status=500, false, 1",
    "http.response.status_code=200, true, 1",
    "status=open, true, 1"
  })
  void theHttpStatusDecidesWhatIsAnError(String attribute, boolean hasErrorStatus, int errors) {
    Draft request = traces.request("web", "GET /", 0, 1).with(attribute);
    if (hasErrorStatus) {
      request.failed();
    }

    assertThat(nodes(map())).containsExactly("entry web " + errors + "/1");
  }

  @ParameterizedTest
  @CsvSource({
    "ot=th:c, 4",
    "'a=b,ot=rv:0123456789abcd;th:8', 2",
    "ot=th:0, 1",
    "ot=th:fd70a3d70a3d71, 100",
    "ot=th:fffffffffffffff, 1",
    "not=th:8, 1"
  })
  void aSampledSpanStandsForThoseThatWereDropped(String traceState, int count) {
    traces.request("web", "GET /", 0, 1).span.traceState(traceState);

    assertThat(nodes(map())).containsExactly("entry web 0/" + count);
  }

  @ParameterizedTest
  @CsvSource({"0", "-3600000"})
  void aCallWithoutAnAnswerBelongsToTheServiceThatUsuallyAnswersThere(long answeredAt) {
    callFromWeb(answeredAt, "url.full=http://10.0.0.7:8080/a")
        .child("stock", SERVER, "GET", answeredAt + 20, answeredAt + 30);
    callFromWeb(1_000, "url.full=http://10.0.0.7:8080/b").failed();
    callFromWeb(2_000, "url.full=https://maps.example/b").failed();

    assertThat(edges(map()))
        .containsExactlyInAnyOrder(
            "web > stock 1/" + (answeredAt == 0 ? 2 : 1), "web > maps.example 1/1");
    assertThat(nodes(map())).hasSize(3).contains("server maps.example 1/1");
  }

  @ParameterizedTest
  @CsvSource({
    "peer.service=stock, stock",
    "server.address=stock.shop.svc.cluster.local, stock",
    "url.full=http://stock:8080/, stock",
    "raft.follower.id=stock, stock",
    "spiffe.server.id=spiffe://shop.example/node/stock, stock",
    "server.address=stock.example, stock.example"
  })
  void aCallWithoutAnAnswerMayNameItsService(String attribute, String callee) {
    traces.request("stock", "GET", -9_000, -8_000);
    callFromWeb(0, attribute).failed();

    assertThat(edges(map())).containsExactly("web > " + callee + " 1/1");
  }

  @Test
  void anAddressOfManyServicesBelongsToNone() {
    for (String service : List.of("a", "b", "c")) {
      callFromWeb(0, "server.address=proxy").child(service, SERVER, "GET", 20, 30);
    }
    callFromWeb(0, "server.address=proxy").failed();

    assertThat(edges(map())).contains("web > proxy 1/1", "web > a 0/1");
  }

  @ParameterizedTest
  @CsvSource({
    "SELECT ts.orders, SQL ts",
    "UPDATE orders, SQL",
    "sql.conn.query, SQL",
    "DELETE, unknown server",
    "Cart/Get, cart"
  })
  void aClientSpanWithoutAttributesIsPlacedByItsName(String name, String callee) {
    Draft request = traces.request("web", "GET /", 0, 100);
    request.child("web", CLIENT, "Cart/Get", 0, 10).child("cart", SERVER, "Get", 1, 9);
    request.child("web", CLIENT, name, 20, 30).failed();

    assertThat(edges(map())).anyMatch(edge -> edge.startsWith("web > " + callee + " 1/"));
  }

  @Test
  void nestedClientSpansCountOnce() {
    Draft request = traces.request("web", "GET /", 0, 100);
    request
        .child("web", CLIENT, "Cart/Get", 0, 10)
        .with("rpc.service=Cart")
        .failed()
        .child("web", CLIENT, "POST", 1, 9)
        .with("server.address=10.0.0.1")
        .child("cart", SERVER, "POST", 2, 8)
        .child("cart", SERVER, "Cart/Get", 3, 7);
    request
        .child("web", CLIENT, "SELECT", 20, 30)
        .with(POSTGRES)
        .child("web", CLIENT, "query", 21, 29);
    request
        .child("web", CLIENT, "search", 40, 50)
        .with("db.system=elasticsearch")
        .child("web", INTERNAL, "retry", 40, 50)
        .child("web", CLIENT, "POST", 41, 49)
        .with("server.address=10.0.0.2");

    assertThat(edges(map()))
        .containsExactly(
            "web > Elasticsearch 0/1", "web > PostgreSQL orders 0/1", "web > cart 1/1");
    assertThat(nodes(map())).contains("service cart 0/1");
  }

  @Test
  void aCallFromACallbackCountsBesideItsParent() {
    callFromWeb(0, "server.address=a.example")
        .child("web", CLIENT, "GET", 95, 99)
        .with("server.address=b.example");

    assertThat(edges(map())).containsExactly("web > a.example 0/1", "web > b.example 0/1");
  }

  @Test
  void aQueueLiesBetweenProducerAndConsumer() {
    Draft sent =
        traces.request("web", "POST /", 0, 10).child("web", PRODUCER, "send", 1, 2).with(KAFKA);
    sent.child("mail", CONSUMER, "process", 50, 60);
    traces.root("audit", CONSUMER, "process", 50, 60).with(KAFKA).linkedTo(sent);
    traces
        .root("ship", CONSUMER, "receive", 40, 50)
        .with(KAFKA)
        .child("ship", CONSUMER, "process", 50, 60)
        .linkedTo(sent);
    traces
        .root("bill", CLIENT, "poll", 40, 50)
        .with(KAFKA[0], KAFKA[1], "messaging.operation.type=receive")
        .child("bill", CONSUMER, "process", 50, 60);
    traces.root("tax", CONSUMER, "process", 50, 60).linkedTo(sent);

    assertThat(edges(map()))
        .containsExactly(
            "Kafka paid > audit 0/1",
            "Kafka paid > bill 0/1",
            "Kafka paid > mail 0/1",
            "Kafka paid > ship 0/1",
            "Kafka paid > tax 0/1",
            "web > Kafka paid 0/1");
    assertThat(nodes(map()))
        .allMatch(node -> node.endsWith(" 0/1"))
        .containsOnlyOnce("entry web 0/1")
        .filteredOn(node -> node.startsWith("entry"))
        .hasSize(1);
  }

  @Test
  void peersWithoutQueuesOrClientSpansAreJoinedDirectly() {
    Draft gossip = traces.root("node-1", PRODUCER, "crdt.broadcast", 0, 1);
    gossip.child("node-2", CONSUMER, "crdt.merge", 2, 3);
    gossip.child("node-3", CONSUMER, "crdt.merge", 2, 3);
    traces.root("node-4", CONSUMER, "crdt.merge", 2, 3).linkedTo(gossip);
    traces
        .root("node-2", INTERNAL, "ledger.submit", 0, 9)
        .child("node-3", INTERNAL, "commit", 2, 3);
    traces.root("node-3", PRODUCER, "crdt.broadcast", 0, 1);

    assertThat(edges(map()))
        .containsExactly(
            "node-1 > node-2 0/1",
            "node-1 > node-3 0/1",
            "node-1 > node-4 0/1",
            "node-2 > node-3 0/1");
  }

  @Test
  void zipkinsSharedSpanIdsAreOneCall() {
    callFromWeb(0)
        .sharing("stock", "GET", 20, 80)
        .child("stock", CLIENT, "SELECT", 30, 40)
        .with(POSTGRES);

    assertThat(edges(map())).containsExactly("stock > PostgreSQL orders 0/1", "web > stock 0/1");
  }

  @Test
  void servicesMayCallThemselvesAndTheirCallers() {
    callFromWeb(0)
        .child("stock", SERVER, "GET", 20, 80)
        .child("stock", CLIENT, "GET", 21, 79)
        .child("stock", SERVER, "GET", 22, 78)
        .child("stock", CLIENT, "GET", 23, 77)
        .child("web", SERVER, "GET /hook", 24, 76);

    assertThat(edges(map()))
        .containsExactly("stock > stock 0/1", "stock > web 0/1", "web > stock 0/1");
    assertThat(nodes(map())).containsExactly("service stock 0/2", "entry web 0/2");
  }

  @Test
  void healthChecksMakeNoEntryPoint() {
    callFromWeb(0).child("stock", SERVER, "GET /items", 20, 30);
    for (int i = 0; i < 5; i++) {
      traces.request("stock", "GET /actuator/health", i, i + 1);
    }

    assertThat(nodes(map())).containsExactly("service stock 0/6", "entry web 0/1");
  }

  @Test
  void belowAMissingParentOnlyServerSpansAreRequests() {
    traces.request("web", "GET /", 0, 9).below(new SpanId(998));
    traces.root("web", CLIENT, "SELECT", 0, 9).with(POSTGRES).below(new SpanId(999));

    assertThat(nodes(map())).containsExactly("entry web 0/1", "database PostgreSQL orders 0/1");
  }

  @Test
  void namesAreUniqueAmongMeshesAndTypes() {
    Draft eu = traces.request("web,service.namespace=eu", "GET /", 0, 99);
    eu.child("web,service.namespace=eu", CLIENT, "GET", 0, 9).with("db.system=redis");
    eu.child("web,service.namespace=eu", PRODUCER, "send", 10, 19).with("messaging.system=redis");
    eu.child("web,service.namespace=eu", CLIENT, "GET", 20, 29)
        .child("web,service.namespace=us", SERVER, "GET /", 21, 28)
        .child("web,service.namespace=us", CLIENT, "GET", 22, 27)
        .with("db.system=redis");

    assertThat(map().nodes())
        .extracting(ServiceMap.Node::name)
        .containsExactlyInAnyOrder("web@eu", "web@us", "Redis@eu", "Redis@us", "Redis (queue)@eu");
    assertThat(ServiceMap.of(traces.queries().inMesh(new MeshId("eu")), MINUTE).nodes())
        .extracting(ServiceMap.Node::name)
        .containsExactlyInAnyOrder("web", "web@us", "Redis", "Redis (queue)");
  }

  @Test
  void aVeryDeepTraceIsRead() {
    Draft span = traces.request("a", "GET", 0, 9);
    for (int i = 1; i <= 50_000; i++) {
      span = span.child(i % 4 < 2 ? "a" : "b", i % 2 == 0 ? SERVER : CLIENT, "GET", 0, 9);
    }

    assertThat(edges(map())).contains("a > b 0/12500", "b > a 0/12500");
  }

  @Test
  void aMapWithTooManyNodesKeepsItsServicesAndSaysSo() {
    for (int i = 0; i < 2_100; i++) {
      callFromWeb(i, "server.address=host-" + i + ".example");
    }

    ServiceMap map = map();

    assertThat(nodes(map)).hasSize(2_000).startsWith("entry web 0/2100");
    assertThat(map.edges()).hasSize(1_999);
    assertThat(map.precision()).isEqualTo(new Precision(1, true));
  }
}
