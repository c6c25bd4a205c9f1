package io.meshspan.query.heatmap;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.QueryService;
import io.meshspan.query.limits.QueryClient;
import io.meshspan.query.limits.StoreWarnings;
import io.meshspan.store.SpanStore;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BaselineTest {
  private static final long MILLI = 1_000_000;
  private static final Resource SHOP = new Resource(List.of(Attribute.of("service.name", "shop")));

  private final SpanStore store =
      new MemoryStore(new StoreLimits(1_000_000, 1_000_000, Long.MAX_VALUE));
  private final Map<TraceId, Trace> traces = new HashMap<>();
  private final Random random = new Random(1);
  private long now = 1_800_000_000_000L * MILLI;

  /** A request, a second after the one before. A step named "fail" has an error. */
  private Trace request(double millis, String... steps) {
    TraceId id = new TraceId(1, random.nextLong());
    now += 1_000 * MILLI;
    List<Span> spans = new ArrayList<>();
    spans.add(
        Span.builder(id, new SpanId(1), "POST /graphql")
            .kind(SpanKind.SERVER)
            .times(now, now + (long) (millis * MILLI))
            .resource(SHOP)
            .build());
    for (String step : steps) {
      spans.add(
          Span.builder(id, new SpanId(spans.size() + 1), step)
              .parent(Optional.of(new SpanId(1)))
              .status(new Status(step.equals("fail") ? Status.Code.ERROR : Status.Code.UNSET, ""))
              .times(now + 1, now + 2)
              .resource(SHOP)
              .build());
    }
    store.append(spans);
    traces.put(id, new Trace(id, spans));
    return traces.get(id);
  }

  /** Their durations vary by 20%. */
  private void requests(int count, double millis, String... steps) {
    for (int i = 0; i < count; i++) {
      request(millis * (0.8 + 0.4 * random.nextDouble()), steps);
    }
  }

  private Optional<Baseline> baseline(Trace trace) {
    return Baseline.of(trace, OptionalLong.empty(), QueryService.of(store));
  }

  private double millis(Optional<Baseline> baseline) {
    Span request = traces.get(baseline.orElseThrow().traceId()).root().orElseThrow();
    return (double) request.durationNanos() / MILLI;
  }

  @ParameterizedTest
  @CsvSource({
    "540, 300, 500, 500",
    "200, 3000, 500, 500",
    "200, 3000, 500, 2000",
    "2, 3000, 500, 500",
    "300, 900, 45, 45",
    "1, 1, 500, 500",
    "3, 8, 500, 500",
    "600, 0, 0, 500"
  })
  void itHasTheHealthyLatencyHoweverLongTheFaultHasLasted(
      int healthy, int slow, double slowMillis, double ownMillis) {
    requests(healthy, 21);
    requests(slow, slowMillis);

    assertThat(millis(baseline(request(ownMillis)))).isBetween(16.0, 26.0);
  }

  @Test
  void aSearchThatRunsOutOfTimeSaysSo() {
    requests(20, 21);
    StoreWarnings warnings = new StoreWarnings();
    QueryClient client =
        new QueryClient() {
          @Override
          public boolean isActive() {
            return true;
          }

          @Override
          public StoreWarnings warnings() {
            return warnings;
          }
        };
    QueryService queries =
        QueryService.of(store).withScanTime(Duration.ofNanos(-2)).askedBy(client);

    var unused = Baseline.of(request(500), OptionalLong.empty(), queries);

    assertThat(queries.warnings().list())
        .extracting(StoreWarning::message)
        .containsExactly("A query ran out of time. The baseline may not be a typical trace.");
  }

  @Test
  void theHealthyPeriodMayFollowTheFault() {
    Trace slow = request(500);
    requests(300, 500);
    requests(50, 21);

    assertThat(millis(baseline(slow))).isBetween(16.0, 26.0);
  }

  @Test
  void hitsOfACacheAreNotTypical() {
    for (int i = 0; i < 1_000; i++) {
      requests(1, random.nextInt(3) == 0 ? 1 : 21);
    }

    Optional<Baseline> baseline = baseline(request(500));

    assertThat(millis(baseline)).isBetween(16.0, 26.0);
    assertThat(baseline.orElseThrow().isTypical()).isTrue();
  }

  @Test
  void whereMostRequestsWereAlwaysSlowItIsAFasterOneAndSaysSo() {
    for (int i = 0; i < 600; i++) {
      requests(1, i % 10 == 0 ? 21 : 500);
    }

    Optional<Baseline> baseline = baseline(request(500));

    assertThat(millis(baseline)).isBetween(16.0, 26.0);
    assertThat(baseline.orElseThrow().isTypical()).isFalse();
  }

  @Test
  void tracesWithAnErrorInAnySpanAreNotHealthy() {
    requests(30, 21, "load");
    requests(300, 2, "load", "fail");

    assertThat(millis(baseline(request(900, "load", "fail")))).isBetween(16.0, 26.0);
    assertThat(millis(baseline(request(2, "load", "fail")))).isBetween(16.0, 26.0);
  }

  @Test
  void ifEveryTraceHasAnErrorThoseWithTheFewestCount() {
    requests(30, 21, "fail");
    requests(300, 2, "fail", "fail");

    Optional<Baseline> baseline = baseline(request(500, "fail"));

    assertThat(millis(baseline)).isBetween(16.0, 26.0);
    assertThat(baseline.orElseThrow().errorCount()).isOne();
  }

  @Test
  void anotherRequestUnderTheSameNameIsNoBaselineButAFaultMayAddSteps() {
    requests(300, 3, "authorize", "load user");
    requests(30, 21, "authorize", "load cart");
    requests(100, 500, "authorize", "load cart", "retry", "load prices");

    Trace slow = request(500, "authorize", "load cart", "retry", "load prices");

    assertThat(millis(baseline(slow))).isBetween(16.0, 26.0);
    assertThat(baseline(request(500, "authorize", "load report"))).isEmpty();
  }

  @Test
  void ofRequestsThatShareMostStepsItIsOneWithTheSameSteps() {
    for (int i = 0; i < 30; i++) {
      requests(5, 5, "authorize", "load cart", "load prices", "load ads");
      requests(5, 1);
      requests(1, 21, "authorize", "load cart", "load prices", "quote");
    }

    assertThat(millis(baseline(request(500, "authorize", "load cart", "load prices", "quote"))))
        .isBetween(16.0, 26.0);
  }

  @Test
  void aVersionMayReplaceAStep() {
    requests(100, 21, "authorize", "load cart", "old query");
    requests(100, 500, "authorize", "load cart", "new query");

    assertThat(millis(baseline(request(2_000, "authorize", "load cart", "new query"))))
        .isBetween(16.0, 26.0);
  }

  @Test
  void whatTheAgentAddsToSlowTracesIsNoStep() {
    requests(30, 21, "call", "serve");
    requests(30, 500, "call", "runtime.open_span");

    assertThat(millis(baseline(request(500, "call", "runtime.open_span")))).isBetween(16.0, 26.0);
  }

  @Test
  void theStartOfAKnownFaultEndsTheSearch() {
    requests(30, 21);
    OptionalLong since = OptionalLong.of(now + 1);
    requests(100, 2);

    assertThat(millis(Baseline.of(request(500), since, QueryService.of(store))))
        .isBetween(16.0, 26.0);
  }
}
