package io.meshspan.query.protocols;

import static io.meshspan.query.protocols.StoredSpans.resource;
import static io.meshspan.query.protocols.StoredSpans.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Resource;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScanBudgetTest {
  private static final int BUDGET = 100;
  private static final int SPANS = 5_000;

  @ParameterizedTest
  @CsvSource({
    "61, 119.9, 120", // steady
    "61, 90, 95", // the newest spans have not arrived yet
    "61, 90, 900", // the traffic has ended
    "70.1, 70.11, 900" // one burst
  })
  void readsAboutItsBudgetWhereverTheNewestSpansAreInTheirMinute(
      double from, double to, double end) {
    try (StoredSpans stored = new StoredSpans()) {
      Resource shop = resource("service.name=shop");
      long[] starts =
          IntStream.range(0, SPANS)
              .mapToLong(
                  i ->
                      stored.add(from + (to - from) * i / SPANS, shop, "GET", "").startEpochNanos())
              .toArray();
      stored.add(end - 0.01, shop, "other", "");

      long readFrom = ScanBudget.readFrom(stored.queries(), until(end), "GET"::equals, BUDGET);

      assertThat(IntStream.range(0, SPANS).filter(i -> starts[i] >= readFrom).count())
          .isBetween(BUDGET / 2L, 4L * BUDGET);
    }
  }
}
