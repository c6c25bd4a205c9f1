package io.meshspan.store.disk;

import static io.meshspan.store.disk.TestStores.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.GeneratedHistory;
import io.meshspan.store.SameAnswers;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanFragment.Shared;
import io.meshspan.store.model.SpanFragment.TimeSource;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fragments whose earlier versions are in frozen memtables and in segments. */
final class FragmentsOnDiskTest {
  private static final DiskStoreOptions OPTIONS = DiskStoreOptions.standard().memTableSpans(3);

  @TempDir Path directory;

  @Test
  @Tag("slow")
  void matchesTheStoreInMemoryAcrossFlushesCompactionsAndRestarts() throws IOException {
    long seed = Long.getLong("test.seed", 20_261_127L);
    GeneratedHistory history = new GeneratedHistory(seed);
    Random random = new Random(seed);
    List<Span> fragments = fragments(history);
    Collections.shuffle(fragments, random);
    SpanStore model = new MemoryStore(new StoreLimits(1_000, 1_000, 1L << 30));
    for (int next = 0; next < fragments.size(); ) {
      try (DiskStore store = open()) {
        for (int end = Math.min(next + 25, fragments.size()); next < end; next++) {
          List<Span> withRetry =
              List.of(fragments.get(next), fragments.get(random.nextInt(next + 1)));
          assertThat(store.append(withRetry))
              .as("seed %d", seed)
              .isEqualTo(model.append(withRetry));
          SameAnswers.assertSameResults(store, model, history);
          assertThat(SameAnswers.calls(store, TimeRange.ALWAYS))
              .isEqualTo(SameAnswers.calls(model, TimeRange.ALWAYS));
        }
        store.compaction.run();
        assertThat(store.counts()).isEqualTo(model.counts());
      }
    }
    try (DiskStore store = open()) {
      assertThat(store.counts().spans()).isEqualTo(fragments.size() / 3);
      assertThat(store.snapshot().segments()).anyMatch(each -> each.lineage().level() > 0);
    }
  }

  @Test
  void hidesAVersionInALaterBlockOfItsTrace() throws IOException {
    List<Span> spans =
        IntStream.range(0, 2_100)
            .mapToObj(
                i ->
                    Span.builder(new TraceId(1, 1), new SpanId(i + 1L), "job")
                        .times(i + 1L, i + 6L)
                        .build())
            .toList();
    try (DiskStore store = open()) {
      store.append(spans.stream().map(span -> split(span).get(0)).toList());
      await().until(() -> store.segmentSpans() > 0);
      store.append(split(spans.get(2_099)));
      assertThat(store.rollups(new TimeRange(2_100, 2_100)))
          .singleElement()
          .returns(5L, SpanRollup::durationNanos);
      assertThat(store.counts().spans()).isEqualTo(2_100);
    }
  }

  private DiskStore open() throws IOException {
    return TestStores.open(directory, OPTIONS, TestStores::unsynced, new ManualClock());
  }

  private static List<Span> fragments(GeneratedHistory history) {
    Map<List<Object>, Span> byId = new LinkedHashMap<>();
    while (byId.size() < 50) {
      history.batch().forEach(span -> byId.put(List.of(span.traceId(), span.spanId()), span));
    }
    return new ArrayList<>(byId.values().stream().flatMap(span -> split(span).stream()).toList());
  }

  /** Splits a span into three fragments: its start, its end, and late tags. */
  private static List<Span> split(Span span) {
    long start = span.startEpochNanos();
    return List.of(
        fragment(span, span.name(), TimeSource.REPORTED, TimeSource.NONE)
            .times(start, start)
            .parent(span.parent())
            .build(),
        fragment(span, "", TimeSource.REPORTED, TimeSource.REPORTED)
            .times(start, span.endEpochNanos())
            .kind(span.kind())
            .resource(span.resource())
            .build(),
        fragment(span, "", TimeSource.NONE, TimeSource.NONE)
            .times(2 * start, 2 * start)
            .status(span.status())
            .attributes(span.attributes())
            .build());
  }

  private static SpanBuilder fragment(Span of, String name, TimeSource start, TimeSource end) {
    return Span.builder(of.traceId(), of.spanId(), name)
        .fragment(Optional.of(new SpanFragment(start, end, Shared.NO)));
  }
}
