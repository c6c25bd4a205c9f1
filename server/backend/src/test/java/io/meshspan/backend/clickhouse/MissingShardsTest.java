package io.meshspan.backend.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.Ports;
import io.meshspan.store.clickhouse.TestClickHouse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No route or tool passes off a part of the spans as all of them. One shard dies, then the other.
 */
@Tag("clickhouse")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class MissingShardsTest {
  private static final int UNAVAILABLE = 14;
  private static final int AFTER_THE_OTHERS = Integer.MAX_VALUE;

  private TestClickHouse shards;
  private Backend backend;
  private VariedSpans spans;
  private String missing;

  @BeforeAll
  void killAShard() {
    shards = TestClickHouse.start(2);
    backend = Backend.start(BackendConfig.onFreePorts().withClickHouse(shards.newDatabase()));
    missing = shards.urls().get(1).toString();
    shards.shard(1).kill();
    spans = VariedSpans.RECORDED;
    spans.sendTo(backend);
  }

  @AfterAll
  void stop() {
    Optional.ofNullable(backend).ifPresent(Backend::close);
    Optional.ofNullable(shards).ifPresent(TestClickHouse::close);
  }

  Stream<ApiCall> calls() {
    return Stream.of(
            new StoreCalls(spans).ofRanges(),
            StoreCalls.ofTrace(spans.traceIds().get(0)),
            Stream.of(ApiCall.get("/api/meshspan/status")))
        .flatMap(calls -> calls);
  }

  static Stream<ApiCall> callsOfAnUnknownTrace() {
    return StoreCalls.ofTrace("dead");
  }

  private JsonNode json(ApiCall call) {
    return Client.parse(call.sendTo(backend).body());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("calls")
  void anAnswerNamesTheMissingShard(ApiCall call) {
    ApiCall.Response response = call.sendTo(backend);

    assertThat(response.status()).as(response.body()).isEqualTo(call.isGrpc() ? 0 : 200);
    if (call.isTool()) {
      assertThat(response.body()).contains("\"isError\":false", "[Warning: ", missing);
    } else {
      assertThat(response.warnings())
          .isNotEmpty()
          .allMatch(each -> each.startsWith("partial; ") && each.contains(missing));
    }
    if (call.name().startsWith("/api/meshspan/")) {
      JsonNode warning = Client.parse(response.body()).at("/warnings/0");
      assertThat(warning.path("kind").asText()).isEqualTo("partial");
      assertThat(warning.path("message").asText()).contains(missing);
    }
  }

  @Test
  void jaegerAndTempoSayItInTheirOwnFields() {
    String id = spans.traceIds().get(0);
    JsonNode jaeger = json(ApiCall.get("/api/traces/" + id));
    assertThat(jaeger.at("/errors/0/msg").asText()).contains(missing);
    assertThat(jaeger.at("/data/0/spans/0/warnings").toString()).contains(missing);

    for (String path :
        List.of("v2/traces/" + id, "v2/traces/dead", "metrics/query?q=%7B%7D%7Crate()")) {
      JsonNode tempo = json(ApiCall.get("/api/" + path).toTempo());
      assertThat(tempo.path("status").asText()).as(path).isEqualTo("PARTIAL");
      assertThat(tempo.path("message").asText()).contains(missing);
    }
    JsonNode search = json(ApiCall.get("/api/search?limit=1").toTempo()).path("metrics");
    assertThat(search.path("completedJobs").asInt()).isLessThan(search.path("totalJobs").asInt());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("callsOfAnUnknownTrace")
  void anUnknownTraceMayBeInTheMissingShard(ApiCall call) {
    assertUnavailable(call, "Not found in the shards that answered");
  }

  private void assertUnavailable(ApiCall call, String reason) {
    ApiCall.Response response = call.sendTo(backend);
    assertThat(response.status())
        .as(call.name())
        .isEqualTo(call.isGrpc() ? UNAVAILABLE : call.isTool() ? 200 : 503);
    if (!call.isGrpc()) {
      assertThat(response.body()).as(call.name()).contains(reason, missing);
    }
    if (call.isTool()) {
      assertThat(response.body()).contains("\"isError\":true");
    }
  }

  @Test
  void anExportIsRefused() {
    assertUnavailable(ApiCall.get("/api/meshspan/export"), "An export needs every shard");
  }

  @Test
  void statusAndMetricsReportTheShardInsteadOfLowerCounts() {
    assertThat(json(ApiCall.get("/api/meshspan/status")).at("/clickHouse/trouble").asText())
        .contains(missing);
    assertMetricsReportTrouble();
  }

  private void assertMetricsReportTrouble() {
    assertThat(ApiCall.get("/metrics").to(Ports::metrics).sendTo(backend).body())
        .contains("meshspan_store_trouble{", "traces_spanmetrics_calls_total{")
        .doesNotContain("\nmeshspan_store_spans ", "\nmeshspan_store_most_bytes ");
  }

  @Test
  @Order(AFTER_THE_OTHERS)
  void withoutAnyShardQueriesAreUnavailableAndMetricsStillWork() {
    shards.shard(0).kill();

    calls().forEach(call -> assertUnavailable(call, shards.urls().get(0).toString()));
    assertMetricsReportTrouble();
  }
}
