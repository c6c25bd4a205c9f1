package io.meshspan.store.disk;

import static io.meshspan.store.disk.TestStores.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.AppendOutcome.Stored;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores that get little to keep: what comes is little, or is refused. */
final class QuietStoreTest {
  private static final Duration KEPT = Duration.ofDays(2);

  @TempDir Path directory;

  @Test
  void fewSpansExpireToo() throws Exception {
    try (DiskStore store = open(DiskStoreOptions.standard(), Duration.ZERO)) {
      store.append(List.of(Spans.of(1)));
      store.maintain();
      assertThat(store.segmentSpans()).isZero();
    }
    try (DiskStore store = open(DiskStoreOptions.standard(), KEPT.dividedBy(2))) {
      store.maintain();
      await().until(() -> store.segmentSpans() == 1);
    }
    try (DiskStore store = open(DiskStoreOptions.standard(), KEPT.multipliedBy(2))) {
      store.compaction.expire();
      assertThat(store.counts().spans()).isZero();
    }
  }

  @Test
  void aFullTraceThatContinuesDoesNotFillTheDisk() throws Exception {
    long headBytes = 100_000;
    DiskStoreOptions options =
        new DiskStoreOptions(
            10, new Durability.Interval(KEPT), Retention.standard(), 10, headBytes);
    try (DiskStore store = open(options, Duration.ZERO)) {
      for (int number = 0; number < 10; number++) {
        store.append(List.of(spanOfOneTrace(number)));
      }
      await().until(() -> store.segmentSpans() == 10);
      long most = 0;
      for (int number = 10; number < 5_000; number++) {
        assertThat(store.append(List.of(spanOfOneTrace(number)))).isEqualTo(new Stored(0, 0, 1));
        most = Math.max(most, store.bytes());
      }
      assertThat(most).isLessThan(5 * headBytes);
      assertThat(store.counts().spans()).isEqualTo(10);
      await().until(() -> store.snapshot().frozen().isEmpty());
      assertThat(store.snapshot().segments()).hasSize(1);
    }
  }

  private static Span spanOfOneTrace(long number) {
    return Span.builder(new TraceId(1, 2), new SpanId(number + 1), "x".repeat(100))
        .times(1 + number, 2 + number)
        .build();
  }

  private DiskStore open(DiskStoreOptions options, Duration later) throws IOException {
    return TestStores.open(
        directory,
        options.with(new Retention(KEPT, 1L << 30)),
        TestStores::unsynced,
        Clock.offset(Clock.systemUTC(), later));
  }
}
