package io.meshspan.query.traceql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.query.QueryService;
import io.meshspan.query.series.Series;
import io.meshspan.query.series.SeriesLimits;
import io.meshspan.query.series.TimeGrid;
import io.meshspan.store.disk.DiskStore;
import io.meshspan.store.disk.DiskStoreOptions;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Metrics, which segments sum up on their columns. */
final class MetricsOnDiskTest {
  private static final long SECOND = 1_000_000_000;
  private static final TimeGrid GRID = new TimeGrid(0, 50 * SECOND, 10 * SECOND);
  private static final List<Span> SPANS =
      IntStream.rangeClosed(1, 5_000).mapToObj(MetricsOnDiskTest::span).toList();

  private static DiskStore store;

  @BeforeAll
  static void write(@TempDir Path directory) throws IOException {
    store = DiskStore.open(directory, DiskStoreOptions.standard().memTableSpans(1));
    store.append(SPANS);
    await().until(() -> store.segmentSpans() == SPANS.size());
  }

  @AfterAll
  static void close() {
    store.close();
  }

  /** The resource has a zone; the span has none, one or two, of any type. */
  private static Span span(int number) {
    Random random = new Random(number * 0x9E3779B97F4A7C15L);
    List<Attribute> zones =
        List.of(
            Attribute.of("zone", "east"),
            Attribute.of("zone", "west"),
            Attribute.of("zone", 1),
            Attribute.of("zone", 2),
            new Attribute("zone", new AttributeValue.EmptyValue()));
    List<Attribute> attributes = new ArrayList<>(List.of(Attribute.of("size", random.nextInt(9))));
    for (int left = random.nextInt(3); left > 0; left--) {
      attributes.add(zones.get(random.nextInt(zones.size())));
    }
    int node = random.nextInt(3);
    long start = number * SECOND / 100;
    return Span.builder(new TraceId(1, number), new SpanId(1), "work-" + random.nextInt(2))
        .times(start, start + random.nextInt(1 << 24))
        .attributes(attributes)
        .resource(
            new Resource(
                List.of(
                    Attribute.of("service.name", "node-" + node),
                    Attribute.of("zone", "rack-" + node),
                    Attribute.of("cores", 2L << node))))
        .build();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{} | count_over_time() by (span.zone)",
        "{} | count_over_time() by (.zone)",
        "{} | count_over_time() by (resource.zone, span.size)",
        "{ span.size > 3 } | count_over_time() by (name)",
        "{ span.size > 3 } | max_over_time(duration)",
        "{ name = \"work-1\" } | min_over_time(duration) by (span.zone)",
        "{} | quantile_over_time(duration, 0.5, 0.99) by (span.zone)",
        "{} | sum_over_time(span.size) by (span.zone)",
        "{} | sum_over_time(resource.cores) by (span.zone)",
        "{} | sum_over_time(.cores)"
      })
  void sumsOfColumnsEqualThoseOfWholeTraces(String query) {
    MetricsEvaluator ofTraces = evaluatorOf(query);
    SPANS.forEach(span -> ofTraces.visit(new Trace(span.traceId(), List.of(span))));
    MetricsEvaluator ofColumns = evaluatorOf(query);
    ofColumns.evaluate(GRID.range(), QueryService.of(store), () -> true);

    assertThat(ofColumns.inspectedTraces()).isZero();
    assertThat(samples(ofColumns)).isNotEmpty().isEqualTo(samples(ofTraces));
  }

  private static MetricsEvaluator evaluatorOf(String query) {
    return MetricsQuery.parse(query).over(GRID, new SeriesLimits(100, 0));
  }

  private static Map<List<Attribute>, List<Series.Sample>> samples(MetricsEvaluator evaluator) {
    return evaluator.result().series().stream()
        .collect(Collectors.toMap(Series::labels, Series::samples));
  }
}
