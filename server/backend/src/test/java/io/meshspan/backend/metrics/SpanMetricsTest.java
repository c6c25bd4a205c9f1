package io.meshspan.backend.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBucket;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

final class SpanMetricsTest {
  private static final long NOW = 1_764_000_000_000L;

  private final SpanMetrics metrics = new SpanMetrics(2);

  private MetricsReader exported(Predicate<TraceId> isHeld) {
    return new MetricsReader(metrics.snapshots(isHeld));
  }

  private static Span span(String service, long nanos) {
    return TestSpans.lasting(nanos, service, SpanKind.SERVER, 7, 0);
  }

  @Test
  void bucketBoundsAreInclusive() {
    metrics.record(List.of(span("a", 2_000_000), span("a", 2_000_001), span("a", 9_000_000)), NOW);

    HistogramDataPointSnapshot millis =
        exported(trace -> true).histogram("traces_span_metrics_duration_milliseconds");
    assertThat(filled(millis)).containsExactly("1 to 2.0", "1 to 4.0", "1 to 10.0");
    assertThat(millis.getSum()).isEqualTo(13.000001);
    HistogramDataPointSnapshot seconds =
        exported(trace -> true).histogram("traces_spanmetrics_latency");
    assertThat(filled(seconds)).containsExactly("1 to 0.002", "1 to 0.004", "1 to 0.016");
  }

  private static List<String> filled(HistogramDataPointSnapshot series) {
    return series.getClassicBuckets().stream()
        .filter(bucket -> bucket.getCount() > 0)
        .map(SpanMetricsTest::text)
        .toList();
  }

  private static String text(ClassicHistogramBucket bucket) {
    return bucket.getCount() + " to " + bucket.getUpperBound();
  }

  @Test
  void labelsHaveTheOperationAndTheOutcome() {
    SpanBuilder request = span("a", 1).toBuilder().name("GET");
    Attribute path = Attribute.of("url.path", "/orders/17");
    metrics.record(
        List.of(
            request.attributes(List.of(path, Attribute.of("status", "500"))).build(),
            request
                .attributes(List.of(path, Attribute.of("status", "401")))
                .status(new Status(Status.Code.ERROR, ""))
                .build()),
        NOW);

    assertThat(exported(trace -> true).counter("traces_spanmetrics_calls").keySet())
        .hasSize(2)
        .allMatch(labels -> labels.toString().contains("GET /orders/{id}"))
        .satisfiesOnlyOnce(labels -> assertThat(labels.toString()).contains("STATUS_CODE_ERROR"));
  }

  @Test
  void anExemplarIsTheNewestSpanOfItsBucket() {
    metrics.record(List.of(span("a", 5_000_000)), NOW);
    metrics.record(List.of(span("a", 7_000_000)), NOW + 1);

    // Tempo's buckets are wider here: 4 to 8 ms.
    HistogramDataPointSnapshot seconds =
        exported(trace -> true).histogram("traces_spanmetrics_latency");
    assertThat(seconds.getExemplars()).hasSize(1);
    assertThat(seconds.getExemplars().get(0).getValue()).isEqualTo(0.007);
    assertThat(seconds.getExemplars().get(0).getLabels().get("traceID"))
        .isEqualTo(TestSpans.TRACE.hex());
    assertThat(exported(trace -> false).histogram("traces_spanmetrics_latency").getExemplars())
        .isEmpty();
  }

  @Test
  void newSeriesBeyondTheLimitShareOneSeries() {
    metrics.record(
        List.of(span("a", 1), span("b", 1), span("c", 1), span("d", 1), span("a", 1)), NOW);

    assertThat(metrics.overflowed()).isEqualTo(2);
    assertThat(exported(trace -> true).counter("traces_spanmetrics_calls"))
        .containsExactlyInAnyOrderEntriesOf(
            Map.of(
                "a SPAN_KIND_SERVER raft.commit STATUS_CODE_UNSET", 2.0,
                "b SPAN_KIND_SERVER raft.commit STATUS_CODE_UNSET", 1.0,
                "true", 2.0));
  }

  @Test
  void veryLongDurationsDoNotOverflowTheSum() {
    for (int i = 0; i < 3; i++) {
      metrics.record(List.of(span("a", 7_000_000_000_000_000_000L)), NOW);
    }
    assertThat(exported(trace -> true).histogram("traces_spanmetrics_latency").getSum())
        .isEqualTo(21e9);
  }

  @Test
  void longNamesAreCutBetweenCharacters() {
    String long1 = "x".repeat(255) + "😀" + "y";
    assertThat(LabelValues.truncate(long1)).isEqualTo("x".repeat(255));
    assertThat(LabelValues.truncate("x".repeat(256))).hasSize(256);
  }
}
