package io.meshspan.query.heatmap;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.QueryService;
import io.meshspan.query.limits.QueryClient;
import io.meshspan.query.limits.StoreWarnings;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanStore;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Heatmaps of more spans than a store can count. */
final class SampledHeatmapTest implements QueryClient {
  private static final long START = 1_700_000_000_000_000_000L;
  private static final TraceIdSample SAMPLE = new TraceIdSample(16);

  private final StoreWarnings warnings = new StoreWarnings();

  @Override
  public boolean isActive() {
    return true;
  }

  @Override
  public StoreWarnings warnings() {
    return warnings;
  }

  private static Span span(long id, long nanos) {
    return Span.builder(new TraceId(1, id), new SpanId(1), "GET")
        .times(START + id, START + id + nanos)
        .build();
  }

  /** Sums a sample, as ClickHouse does above 30 million spans. */
  private SpanStore sampling(SpanStore store) {
    return (SpanStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {SpanStore.class},
            (proxy, method, arguments) -> {
              if (method.getName().startsWith("with")) {
                return proxy;
              } else if (!method.getName().equals("sum")) {
                return method.invoke(store, arguments);
              }
              warnings.add(new StoreWarning(StoreWarning.Kind.SAMPLED, "One in 16."));
              for (int i = 0; i < SAMPLE.oneIn(); i++) {
                store.observeSample(
                    (SpanProjection) arguments[0], SAMPLE, (SpanObserver) arguments[2]);
              }
              return null;
            });
  }

  private Heatmap heatmapOf(QueryService queries) {
    return Heatmap.of(
        MatchingSpans.of(
            queries.askedBy(this),
            new TimeRange(START, START + 999_999),
            SpanPredicate.anything(),
            List.of(),
            MatchingSpans.Subset.ALL),
        2);
  }

  @Test
  @Tag("slow")
  void anOutlierOutsideOfTheSampleIsCountedExactly() {
    Span outlier = span(70_001, 1L << 35);
    assertThat(SAMPLE.contains(outlier.traceId())).isFalse();
    try (SpanStore store = new MemoryStore(StoreLimits.ofThisJvm())) {
      store.append(LongStream.rangeClosed(1, 60_000).mapToObj(id -> span(id, 1_000)).toList());
      store.append(List.of(outlier));

      Heatmap heatmap = heatmapOf(QueryService.of(sampling(store)));

      assertThat(heatmap.cells()).hasSize(2).endsWith(new Heatmap.Cell(0, 35, 1, 0));
      assertThat(heatmap.spanCount()).isBetween(58_000L, 62_000L);
      assertThat(heatmap.estimatedUpToNanos()).hasValue(1_024);
    }
  }

  @Test
  void aHeatmapThatRanOutOfTimeSaysSo() {
    try (SpanStore store = new MemoryStore(StoreLimits.ofThisJvm())) {
      store.append(List.of(span(1, 5)));

      assertThat(heatmapOf(QueryService.of(store).withScanTime(Duration.ZERO)).isPartial())
          .isTrue();
    }
  }
}
