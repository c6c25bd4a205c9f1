package io.meshspan.store.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.SpanRollup;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MemTableRollupsTest {
  private static final long MINUTE = SpanRollup.MINUTE_NANOS;

  @ParameterizedTest
  @ValueSource(ints = {3, 8_192})
  void sumsOfRecentSpansCountEachOnceInAnyRange(int names, @TempDir Path directory)
      throws IOException {
    Random random = new Random(names);
    long first = 30_000_000 * MINUTE;
    // Starts lie on and beside the edges of minutes.
    LongSupplier time = () -> first + random.nextInt(20) * MINUTE / 2 + random.nextInt(3) - 1;
    List<Span> spans = new ArrayList<>();
    for (int i = 1; i <= 6_000; i++) {
      long start = time.getAsLong();
      spans.add(
          Span.builder(new TraceId(1, i / 4), new SpanId(i), "job " + i % names)
              .times(start, start + 1)
              .build());
    }
    try (DiskStore store = TestStores.open(directory, DiskStoreOptions.standard())) {
      store.append(spans.subList(0, 4_000));
      store.append(spans.subList(2_000, 6_000));

      for (int i = 0; i < 100; i++) {
        long start = time.getAsLong();
        TimeRange range = new TimeRange(start, Math.max(start, time.getAsLong()));
        assertThat(store.rollups(range).stream().mapToLong(SpanRollup::spans).sum())
            .as("%s", range)
            .isEqualTo(
                spans.stream().filter(span -> range.contains(span.startEpochNanos())).count());
      }
    }
  }
}
