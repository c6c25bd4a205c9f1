package io.meshspan.store.disk;

import static io.meshspan.store.disk.TestStores.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.GeneratedHistory;
import io.meshspan.store.NaiveStore;
import io.meshspan.store.SameAnswers;
import io.meshspan.store.SpanStoreContract;
import io.meshspan.store.StoreCounts;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Generated histories with restarts and retention. */
@Tag("rounds")
@Tag("slow")
final class HistoriesOnDiskTest {
  private static final StoreLimits LIMITS = new StoreLimits(100_000, 9, 1L << 30);
  private static final Duration RETENTION = Duration.ofHours(3);

  @TempDir Path directory;

  private final ManualClock clock = new ManualClock();

  static List<Long> seeds() {
    return SpanStoreContract.seeds();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void matchesTheNaiveModelAcrossRestarts(long seed) throws Exception {
    GeneratedHistory history = new GeneratedHistory(seed);
    Random random = new Random(seed);
    NaiveStore model = new NaiveStore(LIMITS);
    DiskStoreOptions options = options(1 << random.nextInt(7));
    DiskStore store = open(options);
    try {
      for (int step = 0; step < 100; step++) {
        if (random.nextInt(5) == 0) {
          store.close();
          store = open(options);
          assertThat(store.recovery().skipped()).isEmpty();
        }
        SameAnswers.assertSameHistory(store, model, history, 1);
        if (step % 3 == 0) {
          store.sidecarBuilder.run();
        }
      }
    } finally {
      store.close();
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void retentionDropsWholeSegmentsAndNothingElse(long seed) throws Exception {
    GeneratedHistory history = new GeneratedHistory(seed);
    Random random = new Random(seed);
    for (int round = 0; round < 8; round++) {
      try (DiskStore store = open(options(8))) {
        NaiveStore model = modelOf(store);
        for (int step = 0; step < 12; step++) {
          List<Span> batch = history.batch();
          assertThat(store.append(batch)).isEqualTo(model.append(batch));
          SameAnswers.assertSameResults(store, model, history);
        }
        clock.advance(Duration.ofMinutes(random.nextInt(150)));
        await().until(() -> store.snapshot().frozen().isEmpty());
        Instant oldest = clock.instant().minus(RETENTION).minus(Duration.ofHours(1));
        long before = storedPlusDropped(store);
        store.compaction.expire();
        assertThat(storedPlusDropped(store)).isEqualTo(before);
        assertThat(new StoreFiles(directory).segments())
            .noneMatch(
                file -> StoreFiles.endOfHour(file).isBefore(oldest.plus(Duration.ofHours(1))));
      }
    }
    try (DiskStore store = open(options(8))) {
      await().until(() -> store.snapshot().frozen().isEmpty());
      clock.advance(RETENTION.plusHours(2));
      store.compaction.expire();
      assertThat(store.snapshot().segments()).isEmpty();
    }
  }

  private static long storedPlusDropped(DiskStore store) {
    StoreCounts counts = store.counts();
    return counts.spans() + counts.spansDropped();
  }

  /** Returns a model with the store's current spans. */
  private static NaiveStore modelOf(DiskStore store) {
    List<Trace> stored = new ArrayList<>();
    store.scan(
        TraceFilter.of(TimeRange.ALWAYS),
        trace -> {
          stored.add(trace);
          return TraceVisitor.Next.CONTINUE;
        });
    NaiveStore model = new NaiveStore(LIMITS);
    stored.forEach(trace -> model.append(trace.spans()));
    return model;
  }

  private static DiskStoreOptions options(int memTableSpans) {
    return DiskStoreOptions.standard()
        .spansPerTrace(LIMITS.spansPerTrace())
        .memTableSpans(memTableSpans)
        .with(new Retention(RETENTION, 1L << 30));
  }

  private DiskStore open(DiskStoreOptions options) throws IOException {
    return TestStores.open(directory, options, TestStores::unsynced, clock);
  }
}
