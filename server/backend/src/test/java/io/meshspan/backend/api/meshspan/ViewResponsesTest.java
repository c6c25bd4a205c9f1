package io.meshspan.backend.api.meshspan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.TestServers;
import io.meshspan.backend.task.TaskHealth;
import io.meshspan.diagnosis.Recording;
import io.meshspan.model.Arrivals;
import io.meshspan.query.QueryService;
import io.meshspan.query.names.ServerAddresses;
import io.meshspan.query.statistics.BackendStatistics;
import io.meshspan.query.statistics.DiskStatistics;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the public JSON of the views, so that renaming a record's component cannot change it. */
@Tag("reference")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ViewResponsesTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long START = 1_800_000_000L * SECOND;
  private static final List<String> RECORDINGS =
      List.of(
          "kafka-faults",
          "kafka-consumers",
          "cassandra-faults",
          "zookeeper-faults",
          "crash",
          "shop-on-kafka",
          "node-readings");

  private static final BackendStatistics STATISTICS =
      new BackendStatistics(
          "1.0",
          START,
          4317,
          4318,
          120,
          Map.of("trace id is zero", 1L),
          Optional.of(new DiskStatistics(700, Optional.of("No space left on device"))),
          Optional.empty(),
          1_000,
          Optional.of(Duration.ofDays(2)),
          List.of(new BackendStatistics.Intake("otlp", 120, 900, Map.of("large", 2L, "busy", 0L))),
          List.of(new BackendStatistics.QueryTime("/api/traces", "ok", 3, 1_500)),
          List.of(
              new BackendStatistics.Exporter(
                  Resource.ofService("web"), START, 4, Map.of("full", 5L))),
          Map.of("stored", 6L),
          7,
          List.of(
              new Arrivals(
                  "web",
                  120,
                  Map.of("trace id is zero", 1L),
                  2.5,
                  Optional.of(START),
                  Optional.of(START - 9))));

  /** Sorts fields, since their order has no meaning, and starts a line for each item of a list. */
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
          .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
          .defaultPrettyPrinter(
              new DefaultPrettyPrinter(
                      Separators.createDefaultInstance()
                          .withObjectFieldValueSpacing(Separators.Spacing.NONE))
                  .withObjectIndenter(DefaultPrettyPrinter.NopIndenter.instance)
                  .withArrayIndenter(new DefaultIndenter(" ", "\n")))
          .build();

  private final SpanStore store = new MemoryStore(new StoreLimits(100_000, 10_000, 1L << 28));
  private Server server;

  @BeforeAll
  void start() throws IOException {
    ServerAddresses addresses = new ServerAddresses(100);
    QueryService queries =
        QueryService.of(store).withAddresses(addresses).withScanTime(Duration.ofHours(1));
    for (String name : RECORDINGS) {
      List<Span> spans = Recording.read(name, START);
      store.append(spans);
      addresses.observe(spans);
      queries.nodes().observe(spans);
    }
    ServerBuilder builder = TestServers.builder().requestTimeout(Duration.ofMinutes(2));
    new MeshspanApi(
            queries,
            () -> STATISTICS,
            () -> List.of(new TaskHealth("diagnosis", 0, "", true)),
            List::of,
            Clock.fixed(Instant.EPOCH.plusNanos(START), ZoneOffset.UTC))
        .mount(builder);
    server = builder.build();
    server.start().join();
  }

  @AfterAll
  void stop() {
    server.close();
    store.close();
  }

  /** Times are seconds from the start of the recordings. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          replication-faults,   60,  76, replication?mesh=kafka-faults
          replication-commits,   0,  10, replication?mesh=shop-on-kafka
          consumers,           180, 205, consumers?limit=8
          consumers-group,     170, 205, consumers?group=mailer&limit=2
          consumers-unknown,    15,  25, consumers?group=mail
          topic,               180, 205, topic?mesh=kafka-consumers&name=payments
          topic-list,          180, 205, topic?mesh=kafka-consumers
          topics,                0,  10, topics
          rings,               145, 155, rings?node=cassandra-992764e8
          rings-crash,         310, 320, rings?node=cassandra-992764e8
          rings-all-fields,     15,  25, rings?mesh=shop-on-kafka&node=db-1
          nodes,                 0,  70, nodes
          node,               4000, 4300, node?name=db-1
          groups,               24,  28, groups?mesh=zookeeper-faults
          meshes,                0,  70, meshes
          families,              0,  70, families
          rates,                 0, 150, rates?mesh=zookeeper-faults
          sums,                  0,  10, sums?mesh=shop-on-kafka&name=replication.commit&by=replication.trigger&by=none&value=replication.offset.last&value=none
          sums-cut,              0, 130, sums?mesh=kafka-faults&name=replication.status&spans=40
          calls,                 0,  10, calls?mesh=shop-on-kafka
          spans,                 0,  10, spans?mesh=shop-on-kafka&q=%7Bkind=client%7D
          completion,            0,  10, completion?name=span.raft.role
          service-map,           0,  10, service-map?mesh=shop-on-kafka
          service,               0,  10, service?mesh=shop-on-kafka&name=stock
          service-database,      0,  10, service?mesh=shop-on-kafka&name=PostgreSQL+stock
          senders,               0,  70, senders
          search,                0,  10, search?mesh=shop-on-kafka&by=db.namespace
          trace,                 0,  10, traces/1dcc512af00000002?compact=true
          trace-commit,          0,  10, traces/1dcc512af00000004?compact=false
          compare,               0,  10, compare?first=1dcc512af00000001&second=1dcc512af00000002
          services,              0,  10, services
          status,                0,  10, status
          """)
  void aRouteGivesTheExpectedResponse(String name, int from, int to, String route)
      throws IOException {
    String range = "start=" + (START + from * SECOND) + "&end=" + (START + to * SECOND);
    String response = format(get(route + (route.contains("?") ? "&" : "?") + range));
    Path expected = Path.of("src/test/resources/views", name + ".json");
    if (Boolean.getBoolean("reference.update")) {
      Files.writeString(expected, response);
    }
    assertThat(response)
        .as("update with: ./mvnw -Pquick,reference -pl server/backend -am test")
        .isEqualTo(format(Files.readString(expected)));
  }

  private String get(String route) throws IOException {
    int port = server.activeLocalPort();
    URI uri = URI.create("http://localhost:" + port + "/api/meshspan/" + route);
    try (InputStream body = uri.toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8)
          .replace("\"query\":" + port, "\"query\":16686");
    }
  }

  private static String format(String json) throws IOException {
    return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(JSON.readTree(json)) + "\n";
  }
}
