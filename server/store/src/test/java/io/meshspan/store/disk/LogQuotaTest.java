package io.meshspan.store.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.AppendOutcome.Reason;
import io.meshspan.store.AppendOutcome.Refused;
import io.meshspan.store.AppendOutcome.Stored;
import io.meshspan.store.FoundTraces;
import io.meshspan.store.LogMergingStore;
import io.meshspan.store.SpanStore;
import io.meshspan.store.StoreCounts;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Log records have their own share of an embedded store. */
final class LogQuotaTest {
  private static final Resource SHOP = Resource.ofService("shop");
  private static final long LIMIT_BYTES = 400_000;
  private static final int SPANS = 100;
  private static final int RECORDS = 300;

  @TempDir Path directory;

  private static ConditionFactory await() {
    return TestStores.await().pollInSameThread().atMost(Duration.ofMinutes(2));
  }

  private static Span span(long trace) {
    return Span.builder(new TraceId(0, trace), new SpanId(1), "order")
        .times(1_000 + trace, 2_000 + trace)
        .resource(SHOP)
        .build();
  }

  /** Incompressible. Records are older than spans, and in the opposite order. */
  private static Span record(long trace, long id) {
    byte[] text = new byte[3_000];
    new Random(id).nextBytes(text);
    Attribute message = Attribute.of(LogSpans.MESSAGE, Base64.getEncoder().encodeToString(text));
    Event event = new Event("log", 1_000 - trace, List.of(message), 0);
    return LogSpans.record(
        new TraceId(0, trace), new SpanId(id + 1), Optional.of(new SpanId(1)), event, SHOP, 1);
  }

  private static List<Span> spans() {
    return LongStream.rangeClosed(1, SPANS).mapToObj(LogQuotaTest::span).toList();
  }

  private static List<Event> eventsOf(SpanStore store, long trace) {
    return store.trace(new TraceId(0, trace)).orElseThrow().spans().get(0).events();
  }

  /** Twice the store's limit. The first and the last record belong to stored traces. */
  private static void flood(SpanStore store) {
    store.append(spans());
    for (int i = 1; i <= RECORDS; i++) {
      List<Span> batch = List.of(record(i == RECORDS ? SPANS : i == 1 ? 1 : SPANS + i, i));
      await().until(() -> store.append(batch) instanceof Stored);
    }
  }

  private static void assertOnlyOldRecordsAreGone(SpanStore store) {
    assertThat(FoundTraces.search(store, TraceQuery.newest(1_000, TimeRange.ALWAYS)).traces())
        .hasSize(SPANS);
    assertThat(eventsOf(store, 1)).isEmpty();
    assertThat(eventsOf(store, SPANS)).hasSize(1);
    assertThat(store.counts())
        .extracting(StoreCounts::spans, StoreCounts::traces, StoreCounts::spansDropped)
        .containsExactly((long) SPANS, (long) SPANS, 0L);
  }

  @Test
  void aFloodInMemoryEvictsOnlyRecords() {
    try (SpanStore store =
        new LogMergingStore(new MemoryStore(new StoreLimits(200, 9, LIMIT_BYTES)))) {
      flood(store);

      assertOnlyOldRecordsAreGone(store);
      assertThat(store.counts().records()).isBetween(1L, 10L);
      assertThat(store.counts().records() + store.counts().recordsDropped()).isEqualTo(RECORDS);
    }
  }

  @Test
  @Tag("slow")
  void aFloodOnDiskDeletesOnlyRecords() throws IOException {
    DiskStoreOptions options =
        DiskStoreOptions.standard()
            .with(new Retention(Duration.ofDays(1), LIMIT_BYTES))
            .memTableSpans(8);
    try (DiskStore disk = TestStores.open(directory, options)) {
      flood(disk);
      await().until(() -> disk.snapshot().frozen().isEmpty());
      disk.compaction.expire();

      assertOnlyOldRecordsAreGone(new LogMergingStore(disk));
      assertThat(disk.segmentBytes()).isLessThan(LIMIT_BYTES / 5);
      assertThat(disk.counts().records() + disk.counts().recordsDropped()).isEqualTo(RECORDS);
    }
    try (SpanStore again = new LogMergingStore(TestStores.open(directory, options))) {
      assertOnlyOldRecordsAreGone(again);
    }
  }

  @Test
  @Tag("slow")
  void recordsThatPrecedeTheirSpansAreFoundOnceAfterMergesAndARestart() throws IOException {
    DiskStoreOptions options = DiskStoreOptions.standard().memTableSpans(4).spansPerTrace(1);
    try (DiskStore store = TestStores.open(directory, options)) {
      for (int trace = 1; trace <= SPANS; trace++) {
        for (Span each : List.of(record(trace, trace), record(trace, trace), span(trace))) {
          await().until(() -> store.append(List.of(each)) instanceof Stored);
        }
      }
      await()
          .until(
              () ->
                  store.snapshot().segments().stream()
                          .filter(each -> each.lineage().level() > 0)
                          .count()
                      >= 2);
    }
    try (SpanStore again = new LogMergingStore(TestStores.open(directory, options))) {
      assertThat(again.counts()).isEqualTo(new StoreCounts(SPANS, SPANS, 0, SPANS, 0));
      assertThat(FoundTraces.search(again, TraceQuery.newest(1_000, TimeRange.ALWAYS)).traces())
          .hasSize(SPANS)
          .allSatisfy(trace -> assertThat(trace.spans().get(0).events()).hasSize(1));
    }
  }

  @Test
  void aFlushThatFailsAtTheRecordsLeavesNoSecondCopyOfTheSpans() throws IOException {
    AtomicBoolean isFull = new AtomicBoolean(true);
    FileOperations disk =
        file -> {
          if (isFull.get() && file.toString().endsWith("2.tmp")) {
            throw new IOException("No space left on device");
          }
          return TestStores.unsynced(file);
        };
    DiskStoreOptions options = DiskStoreOptions.standard().memTableSpans(2);
    try (DiskStore store = TestStores.open(directory, options, disk, Clock.systemUTC())) {
      store.append(List.of(span(1), record(1, 1)));
      await().until(() -> store.writeError().isPresent());
      isFull.set(false);
      store.maintain();
      await().until(() -> store.snapshot().frozen().isEmpty());
    }
    try (DiskStore again = TestStores.open(directory, options)) {
      assertThat(again.counts()).isEqualTo(new StoreCounts(1, 1, 0, 1, 0));
    }
  }

  @Test
  void whileAFlushIsBehindRecordsAreRefusedAndSpansAreStored() throws IOException {
    CompletableFuture<Void> flush = new CompletableFuture<>();
    FileOperations disk =
        file -> {
          if (file.toString().endsWith(".tmp")) {
            flush.join();
          }
          return TestStores.unsynced(file);
        };
    DiskStoreOptions options = DiskStoreOptions.standard().memTableSpans(2);
    try (DiskStore store = TestStores.open(directory, options, disk, Clock.systemUTC())) {
      try {
        store.append(List.of(record(1, 1), record(2, 2)));
        store.append(List.of(record(3, 3), record(4, 4)));

        assertThat(store.append(List.of(record(5, 5)))).isEqualTo(new Refused(Reason.FULL));
        assertThat(store.append(List.of(span(1)))).isEqualTo(new Stored(1, 0, 0));
      } finally {
        flush.complete(null);
      }
    }
  }

  @Test
  void aRecordThatOutlivesItsSpanDoesNotCountAsTheOldestSpan() throws IOException {
    DiskStoreOptions options = DiskStoreOptions.standard().memTableSpans(1);
    try (SpanStore memory = new MemoryStore(new StoreLimits(200, 9, LIMIT_BYTES));
        DiskStore disk = TestStores.open(directory, options)) {
      for (SpanStore store : List.of(memory, disk)) {
        store.append(List.of(record(1, 1), span(2)));
      }
      await().until(() -> disk.snapshot().segments().size() == 2);

      assertThat(List.of(memory, disk)).allMatch(it -> it.earliestStart().orElseThrow() == 1_002);
    }
  }
}
