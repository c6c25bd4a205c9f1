package io.meshspan.backend.api.meshspan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.Client;
import io.meshspan.backend.KafkaTraces;
import io.meshspan.backend.KafkaTraces.Sent;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What {@code heatmap}, {@code search?sort=duration} and {@code differences} answer on any store.
 *
 * <p>A shop serves a request every second for 20 minutes. Every tenth of the last 400 goes to a new
 * version, takes over a second in the database, and fails half of the time. The first request took
 * 29.8 s.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class HeatmapContract {
  private static final int REQUESTS = 1_200;
  private static final int SLOW = 40;
  private static final String SLOW_AREA = "areaMinDuration=1s&areaMaxDuration=2s";

  private final Instant start = Instant.now().minusSeconds(3_600).truncatedTo(ChronoUnit.MINUTES);
  private Backend backend;
  private Sent outlier;
  private Sent pause;

  /** Returns a backend that has received the spans. */
  abstract Backend start(Path directory, Consumer<Backend> send);

  @BeforeAll
  void startWithSpans(@TempDir Path directory) {
    backend = start(directory, this::send);
  }

  @AfterAll
  void stop() {
    backend.close();
  }

  private void send(Backend to) {
    KafkaTraces spans = new KafkaTraces(to, start);
    Random random = new Random(1);
    for (int i = 0; i < REQUESTS; i++) {
      boolean isSlow = i >= 800 && i % 10 == 0;
      long at = i * 1_000L;
      long end = at + (i == 0 ? 29_800 : isSlow ? 1_100 + i / 10 : 10 + random.nextInt(50));
      String process =
          "service.name=shop,service.version=%s,host.name=%s"
              .formatted(isSlow ? "v2" : "v1", isSlow ? "canary" : "main");
      String attributes = "request.id=r%d,tenant=t%d".formatted(i, random.nextInt(10));
      Sent request =
          spans.span(null, process, "GET /cart", at, end, attributes).as(SpanKind.SPAN_KIND_SERVER);
      spans.span(request, process, "SELECT", at + 1, end - 1, "").as(SpanKind.SPAN_KIND_CLIENT);
      if (isSlow && i % 20 == 0) {
        request.span().setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
      }
      outlier = i == 0 ? request : outlier;
    }
    pause = spans.pause(KafkaTraces.broker("eu", 1), 5_000, 65_000, "");
    spans.span(null, KafkaTraces.broker("eu", 1), "replication.status", 9_000, 9_000, "");
    Sent batch = spans.span(null, "service.name=batch", "raft.commit", 0, 3, "");
    for (int i = 0; i < 100; i++) {
      spans.span(batch, "service.name=batch", "step", 0, 2, "");
    }
    spans.span(null, "service.name=batch", "raft.commit", 10, 11, "");
    spans.span(null, "service.name=proxy,zone=a", "mesh.routing", 0, 1, "");
    spans.span(null, "service.name=proxy,zone=a", "mesh.routing", 0, 1, "zone=b");
    spans.flush();
  }

  private long nanosAt(long second) {
    return (start.getEpochSecond() + second) * 1_000_000_000;
  }

  private JsonNode ask(String route) {
    return new Client(backend)
        .json("/api/meshspan/%s&start=%d&end=%d".formatted(route, nanosAt(0), nanosAt(1_200) - 1));
  }

  private static List<String> each(JsonNode list, String pointer) {
    return StreamSupport.stream(list.spliterator(), false)
        .map(item -> item.at(pointer).asText())
        .toList();
  }

  @Test
  void theHeatmapCountsEveryRequestAndShowsASingleOutlier() {
    JsonNode heatmap = ask("heatmap?spans=requests&steps=20");

    assertThat(heatmap.get("spanCount").asInt()).isEqualTo(REQUESTS);
    assertThat(heatmap.get("errorCount").asInt()).isEqualTo(SLOW / 2);
    assertThat(heatmap.get("startUnixNano").asLong()).isEqualTo(nanosAt(0));
    assertThat(heatmap.get("stepNano").asText()).isEqualTo("60000000000");
    assertThat(heatmap.get("steps").asInt()).isEqualTo(20);
    assertThat(heatmap.get("cells"))
        .contains(
            Client.parse("{\"step\":0,\"bucket\":35,\"spanCount\":1,\"errorCount\":0}"),
            Client.parse("{\"step\":19,\"bucket\":31,\"spanCount\":6,\"errorCount\":3}"));
    assertThat(heatmap.get("partial").asBoolean()).isFalse();
    assertThat(heatmap.has("estimatedUpToNano")).isFalse();
  }

  @Test
  void aRangeWithoutAnEndShrinksToItsSpans() {
    JsonNode heatmap =
        new Client(backend).json("/api/meshspan/heatmap?steps=20&start=0&end=" + Long.MAX_VALUE);

    assertThat(heatmap.get("startUnixNano").asLong()).isEqualTo(nanosAt(0));
    assertThat(heatmap.get("steps").asInt()).isEqualTo(20);
  }

  @Test
  void theSlowestRequestIsFoundHoweverOldItIs() {
    JsonNode found = ask("search?sort=duration&spans=requests&grouped=true&limit=3");

    assertThat(found.at("/traces/0/traceId").asText()).isEqualTo(outlier.traceId());
    assertThat(each(found.get("traces"), "/match/durationNano"))
        .containsExactly("29800000000", "1219000000", "1218000000");
    assertThat(found.get("partial").asBoolean()).isTrue();
    assertThat(found.has("timedOut")).isFalse();
  }

  @Test
  void aServersOwnWorkCountsOnlyAmongAllSpansOrWhereFewRequestsMatch() {
    assertThat(ask("search?sort=duration&limit=1").at("/traces/0/traceId").asText())
        .isEqualTo(pause.traceId());
    assertThat(ask("heatmap?spans=auto").get("spans").asText()).isEqualTo("requests");
    assertThat(ask("heatmap?spans=auto&minDuration=10s").get("spanCount").asInt()).isEqualTo(3);

    JsonNode brokers = ask("heatmap?spans=auto&mesh=eu");

    assertThat(brokers.get("spans").asText()).isEqualTo("all");
    assertThat(each(brokers.get("cells"), "/bucket")).containsExactly("0", "36");
    assertThat(ask("heatmap?service=kafka-1").get("cells")).isEqualTo(brokers.get("cells"));
  }

  @Test
  void manySlowSpansOfOneTraceDoNotDisplaceOtherTraces() {
    JsonNode found = ask("search?sort=duration&service=batch&limit=2");

    assertThat(each(found.get("traces"), "/match/durationNano"))
        .containsExactly("3000000", "1000000");
    assertThat(found.get("partial").asBoolean()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spans=requests",
        "operation=SELECT",
        "tags={\"tenant\":\"t3\"}",
        "attribute=tenant!=t3",
        "q={ span.tenant != \"t3\" }",
        "q={ .tenant != \"t3\" }",
        "q={ status = error } > { name = \"SELECT\" }"
      })
  void aCellItsTracesAndItsDifferencesAgree(String filter) {
    String[] pair = filter.split("=", 2);
    String filters = pair[0] + "=" + URLEncoder.encode(pair[1], UTF_8);
    long inCells = 0;
    for (JsonNode cell : ask("heatmap?steps=20&" + filters).get("cells")) {
      if (cell.get("bucket").asInt() == 31 && cell.get("step").asInt() >= 15) {
        inCells += cell.get("spanCount").asLong();
      }
    }
    String area =
        "%s&areaStart=%d&areaMinDuration=%dns&areaMaxDuration=%dns"
            .formatted(filters, nanosAt(900), (1L << 30) + 1, 1L << 31);

    assertThat(inCells).isPositive();
    assertThat(ask("search?" + area).get("traces")).hasSize((int) inCells);
    assertThat(ask("search?sort=duration&" + area).get("traces")).hasSize((int) inCells);
    assertThat(ask("differences?" + area).at("/selection/spanCount").asLong()).isEqualTo(inCells);
  }

  @Test
  void aSpansAttributeHidesThatOfItsResource() {
    JsonNode heatmap = ask("heatmap?q=" + URLEncoder.encode("{ .zone = \"a\" }", UTF_8));

    assertThat(heatmap.get("spanCount").asInt()).isOne();
  }

  @Test
  void theDifferencesNameWhatSlowRequestsShareAndNoNoise() {
    JsonNode answer = ask("differences?spans=requests&" + SLOW_AREA);
    JsonNode differences = answer.get("differences");

    assertThat(each(differences, "/field")).containsExactly("resource.service.version", "status");
    assertThat(differences.at("/0/value").asText()).isEqualTo("v2");
    assertThat(differences.at("/0/selectionShare").asDouble()).isEqualTo(1);
    assertThat(differences.at("/0/restShare").asDouble()).isZero();
    assertThat(each(differences.at("/0/equivalents"), "/value")).containsExactly("canary");
    assertThat(differences.at("/1/selectionShare").asDouble()).isCloseTo(0.5, within(1e-9));
    assertThat(answer.at("/selection/comparedSpans").asInt()).isEqualTo(SLOW);
    assertThat(answer.at("/rest/spanCount").asInt()).isEqualTo(REQUESTS - SLOW);
    assertThat(answer.at("/rest/comparedTraces").asInt()).isEqualTo(500);
    assertThat(answer.get("sampled").asBoolean()).isTrue();
  }

  @Test
  void failedRequestsAreComparedWithAllOthersThoughTheyAreAlsoSlow() {
    JsonNode answer = ask("differences?spans=requests&areaFailed=true");

    assertThat(ask("search?spans=requests&areaFailed=true").get("traces")).hasSize(SLOW / 2);
    assertThat(answer.at("/rest/spanCount").asInt()).isEqualTo(REQUESTS - SLOW / 2);
    assertThat(each(answer.get("differences"), "/value")).containsExactly("v2", "error");
  }

  @Test
  void theBaselineOfTheSlowestRequestIsAnOrdinaryOne() {
    JsonNode answer = ask("compare?second=" + outlier.traceId());

    assertThat(answer.at("/first/durationNano").asLong()).isBetween(25_000_000L, 45_000_000L);
    assertThat(answer.at("/baseline/typical").asBoolean()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5, 20, 100})
  void ordinaryRequestsHaveNoDifferences(int seconds) {
    JsonNode answer =
        ask(
            "differences?spans=requests&areaStart=%d&areaEnd=%d"
                .formatted(nanosAt(100), nanosAt(100 + seconds) - 1));

    assertThat(answer.at("/selection/spanCount").asInt()).isEqualTo(seconds);
    assertThat(answer.get("differences")).isEmpty();
  }

  @Test
  void anAreaOutsideOfTheRangeOrAroundItHasNothingToCompare() {
    assertThat(ask("search?areaEnd=5").get("traces")).isEmpty();
    assertThat(ask("differences?areaEnd=5").get("differences")).isEmpty();
    assertThat(ask("differences?areaStart=0").at("/rest/spanCount").asInt()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          search?sort=size                  | param 'sort' must be one of start, duration, not "size"
          heatmap?spans=some                | param 'spans' must be one of all, requests, auto
          heatmap?steps=501                 | param 'steps' must be from 2 to 500
          differences                       | an area is required
          differences?areaStart=2&areaEnd=1 | param 'areaEnd' is before param 'areaStart'
          search?areaMinDuration=2s&areaMaxDuration=1s | 'areaMaxDuration' is less than
          """)
  void invalidParametersAreRejected(String route, String message) {
    var response = new Client(backend).get("/api/meshspan/" + route);

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains(message);
  }
}
