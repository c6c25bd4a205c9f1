package io.meshspan.query.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.QueryService;
import io.meshspan.query.series.Series;
import io.meshspan.query.series.SeriesLimits;
import io.meshspan.query.series.TimeGrid;
import io.meshspan.query.traceql.MetricsEvaluator;
import io.meshspan.query.traceql.MetricsQuery;
import io.meshspan.query.traceql.TagField;
import io.meshspan.query.traceql.TagValueSearch;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queries for either name find spans of earlier versions and of this one. */
final class RenamedAttributesTest {
  private static final long SECOND = 1_000_000_000;
  private static final TimeGrid GRID = new TimeGrid(0, 10 * SECOND, 10 * SECOND);

  private final SpanStore store = new MemoryStore(new StoreLimits(100, 100, 1L << 20));
  private final QueryService queries = QueryService.of(store);

  @BeforeEach
  void fill() {
    add("old message", "mesh.message_forward", Attribute.of("mesh.message.id", "m-1"));
    add("new message", "mesh.message_forward", Attribute.of("messaging.message.id", "m-1"));
    add("Kafka's", "orders publish", Attribute.of("messaging.message.id", "m-1"));
    add("old probe", "ebpf.probe", Attribute.of("thread.id", 41));
    add("new probe", "ebpf.probe", Attribute.of("ebpf.thread.id", 41));
    add("request", "GET /", Attribute.of("thread.id", 41));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void add(String service, String name, Attribute attribute) {
    store.append(
        List.of(
            Span.builder(new TraceId(1, 1 + store.counts().spans()), new SpanId(1), name)
                .resource(Resource.ofService(service))
                .times(SECOND, 2 * SECOND)
                .attributes(List.of(attribute))
                .build()));
  }

  @ParameterizedTest
  @CsvSource({
    "mesh.message.id, m-1, old message;new message",
    "messaging.message.id, m-1, old message;new message;Kafka's",
    "ebpf.thread.id, 41, old probe;new probe",
    "thread.id, 41, old probe;request",
    "mesh.message.id, m-2,",
  })
  void findsSpansByEitherName(String key, String value, String services) throws IOException {
    List<String> expected = services == null ? List.of() : List.of(services.split(";", -1));

    List<String> tagged = new ArrayList<>();
    queries.search(
        TraceQuery.newest(20, TimeRange.ALWAYS)
            .having(SpanPredicate.OnAttribute.ofText(key, value)),
        trace -> tagged.add(trace.spans().get(0).service()));
    assertThat(tagged).containsExactlyInAnyOrderElementsOf(expected);

    String literal = value.equals("41") ? value : '"' + value + '"';
    assertThat(meant("{ span." + key + " = " + literal + " }"))
        .containsExactlyInAnyOrderElementsOf(expected);
    assertThat(meant("{ ." + key + " = " + literal + " && name != \"\" }"))
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  private List<String> meant(String query) {
    TraceQl parsed = TraceQl.parse(query);
    List<String> services = new ArrayList<>();
    queries.scan(
        TimeRange.ALWAYS,
        parsed.requiredPredicate(),
        trace -> {
          parsed.spans(trace).forEach(span -> services.add(span.service()));
          return Next.CONTINUE;
        });
    return services;
  }

  @Test
  void metricsGroupBothNames() {
    MetricsEvaluator run =
        MetricsQuery.parse(
                "{ span.mesh.message.id != nil } | count_over_time() by (span.mesh.message.id)")
            .over(GRID, new SeriesLimits(10, 0));
    run.evaluate(GRID.range(), queries, () -> true);
    List<Series> series = run.result().series();
    assertThat(series).hasSize(1);
    assertThat(series.get(0).toString()).contains("m-1").contains("2.0");
  }

  @Test
  void comparisonsTreatBothNamesAlike() {
    MetricsEvaluator run =
        MetricsQuery.parse("{ name = \"mesh.message_forward\" } | compare({ status = error })")
            .over(GRID, new SeriesLimits(100, 0));
    run.evaluate(GRID.range(), queries, () -> true);
    assertThat(run.result().series().toString())
        .contains("span.messaging.message.id")
        .doesNotContain("span.mesh.message.id");
  }

  @Test
  void listsValuesOfEarlierNames() {
    TagValueSearch search =
        new TagValueSearch(
            TagField.parse("span.mesh.message.id"),
            TraceQl.parse("{ resource.service.name = \"new message\" }"),
            TimeRange.ALWAYS,
            10);
    search.run(queries, () -> true);
    assertThat(search.values()).containsExactly(new TagField.TagValue("string", "m-1"));
  }
}
