package io.meshspan.backend.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.clickhouse.ClickHouseStore;
import io.meshspan.store.clickhouse.TestClickHouse;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("clickhouse")
final class NewestSpansTest {
  private static final long MILLI = 1_000_000;
  private static final long START = 1_800_000_000_000L * MILLI;
  private static final long BUDGET = 100;

  @Test
  void aViewReadsAboutItsBudgetIfTheEndOfTheNewestMinuteIsEmpty() {
    List<Span> spans = new ArrayList<>();
    for (int i = 1; i <= 5_000; i++) {
      long start = START + i * MILLI;
      spans.add(
          Span.builder(new TraceId(1, i), new SpanId(1), "GET")
              .times(start, start + 1)
              .resource(Resource.ofService("shop"))
              .build());
    }

    try (SpanStore store = ClickHouseStore.open(TestClickHouse.shared().newDatabase())) {
      store.append(spans);
      long from =
          ScanBudget.readFrom(
              QueryService.of(store),
              new TimeRange(START, START + 900_000 * MILLI),
              "GET"::equals,
              BUDGET,
              ScanBudget.MAX_PASSED);

      assertThat(spans.stream().filter(span -> span.startEpochNanos() >= from).count())
          .isBetween(BUDGET / 2, 4 * BUDGET);
    }
  }
}
