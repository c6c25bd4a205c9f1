package io.meshspan.backend.clickhouse;

import static io.meshspan.store.model.SpanKind.CLIENT;
import static io.meshspan.store.model.SpanKind.SERVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.meshspan.query.QueryService;
import io.meshspan.query.services.Precision;
import io.meshspan.query.services.ServiceMap;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.clickhouse.ClickHouseStore;
import io.meshspan.store.clickhouse.TestClickHouse;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** 6,000 requests of web call stock. The first 20 s have half of them, and there all calls fail. */
@Tag("clickhouse")
final class SampledServiceMapTest {
  private static final long MILLI = 1_000_000;
  private static final long START = 1_800_000_000_000L * MILLI;
  private static final int SPAN_BUDGET = 4_000;

  @Test
  void aSampleFromClickHouseEstimatesTheWholeRangeAndFindsRareServices() {
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < 6_000; i++) {
      long at = i < 3_000 ? i * 20L / 3 : 20_000 + (i - 3_000) * 40L / 3;
      SpanBuilder call = span(3 * i, 1, "web", CLIENT, "GET", at, at + 4);
      if (i < 3_000) {
        call.status(new Status(Status.Code.ERROR, ""));
      }
      spans.add(span(3 * i, 0, "web", SERVER, "GET /", at, at + 5).build());
      spans.add(call.build());
      spans.add(span(3 * i, 2, "stock", SERVER, "GET", at, at + 3).build());
    }
    spans.add(span(18_000, 0, "cron", SERVER, "purge", 30_100, 30_200).build());
    spans.add(
        span(18_000, 1, "cron", CLIENT, "DELETE", 30_100, 30_200)
            .attributes(List.of(Attribute.of("db.system", "mysql"), Attribute.of("db.name", "old")))
            .build());
    try (SpanStore store = ClickHouseStore.open(TestClickHouse.shared().newDatabase())) {
      store.append(spans);
      QueryService queries = QueryService.of(store).withScanTime(Duration.ofMinutes(10));

      ServiceMap map =
          ServiceMap.of(queries, new TimeRange(START, START + 60_000 * MILLI), SPAN_BUDGET);

      assertThat(map.precision()).isEqualTo(new Precision(1.0 / 16, true));
      assertThat(map.edges())
          .filteredOn(edge -> edge.to().equals("stock"))
          .singleElement()
          .satisfies(
              edge -> {
                assertThat(edge.figures().count()).isCloseTo(6_000, withinPercentage(10));
                assertThat(edge.figures().errorShare()).isCloseTo(0.5, within(0.05));
              });
      assertThat(map.edges())
          .extracting(edge -> edge.to() + " " + Math.round(edge.figures().count()))
          .contains("MySQL old 1");
    }
  }

  /** The span at {@code depth} in a trace that is one chain. Times are milliseconds from START. */
  private static SpanBuilder span(
      int trace, int depth, String service, SpanKind kind, String name, long from, long to) {
    return Span.builder(new TraceId(1, trace), new SpanId(trace + depth + 1), name)
        .parent(depth == 0 ? Optional.empty() : Optional.of(new SpanId(trace + depth)))
        .kind(kind)
        .resource(new Resource(List.of(Attribute.of("service.name", service))))
        .times(START + from * MILLI, START + to * MILLI);
  }
}
