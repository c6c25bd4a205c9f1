package io.meshspan.store.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.SameAnswers;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanStore;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Paging, sampling and limits. */
@Tag("clickhouse")
final class ManyTracesInClickHouseTest {
  private static final long START = 1_700_000_000_000_000_000L;

  private final List<StoreWarning> warnings = new ArrayList<>();

  private static Span span(TraceId trace, long id, long start) {
    return Span.builder(trace, new SpanId(id), "op-" + id)
        .times(start, start + 5)
        .parent(id == 1 ? Optional.empty() : Optional.of(new SpanId(1)))
        .resource(Resource.ofService(id == 1 ? "shop" : "stock"))
        .build();
  }

  @Test
  void aScanKeepsItsOrderAcrossPagesShardsAndEqualStarts() {
    Random random = new Random(1);
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < 4_000; i++) {
      TraceId id = new TraceId(random.nextLong(), random.nextLong());
      long start = START + random.nextLong(Duration.ofMinutes(3).toNanos());
      spans.add(span(id, 1, start));
      spans.add(
          span(
              id,
              2,
              i % 2 == 0
                  ? START + Duration.ofMinutes(4).toNanos()
                  : start + random.nextLong(Duration.ofMinutes(1).toNanos())));
    }
    Collections.shuffle(spans, random);
    TraceFilter filter =
        TraceFilter.of(TimeRange.ALWAYS).having(new SpanPredicate.OnService("stock"::equals));
    try (SpanStore store = ClickHouseStore.open(TestClickHouse.shared().newDatabase());
        SpanStore model = new MemoryStore(StoreLimits.ofThisJvm())) {
      store.append(spans.subList(0, 7_000));
      store.append(spans.subList(7_000, 8_000));
      model.append(spans);
      assertThat(SameAnswers.visited(store, filter))
          .hasSize(4_000)
          .isEqualTo(SameAnswers.visited(model, filter));
    }
  }

  @Test
  void callsAndTracesOfALargeStoreAreEstimatedAndCallsSaySo() {
    Random random = new Random(1);
    try (SpanStore store = ClickHouseStore.open(TestClickHouse.shared().newDatabase())) {
      for (int batch = 0; batch < 8; batch++) {
        store.append(
            Stream.generate(() -> new TraceId(1, random.nextLong()))
                .limit(20_000)
                .flatMap(id -> Stream.of(span(id, 1, START), span(id, 2, START)))
                .toList());
      }
      assertThat(
              SameAnswers.calls(store.withWarnings(warnings::add), TimeRange.ALWAYS)
                  .get("shop -> stock"))
          .isBetween(155_000, 165_000);
      assertThat(warnings).extracting(StoreWarning::kind).containsOnly(StoreWarning.Kind.SAMPLED);
      assertThat(store.counts().spans()).isEqualTo(320_000);
      assertThat(store.counts().traces()).isBetween(155_000L, 165_000L);
    }
  }

  @Test
  void aSpanWithVeryManyLinksIsStoredAndFoundByEach() {
    List<Link> links =
        IntStream.range(0, 50_000)
            .mapToObj(i -> Link.to(new TraceId(2, i), new SpanId(1)))
            .toList();
    Span span = Span.builder(new TraceId(1, 1), new SpanId(1), "batch").links(links).build();
    try (SpanStore store = ClickHouseStore.open(TestClickHouse.shared().newDatabase())) {
      assertThat(store.append(List.of(span))).isInstanceOf(AppendOutcome.Stored.class);
      assertThat(store.linksTo(Set.of(new TraceId(2, 49_999))))
          .extracting(IncomingLink::name)
          .containsExactly("batch");
    }
  }

  @Test
  void aFullTraceIsCutWithAWarningAndAResentRequestCountsOnce() {
    TraceId id = new TraceId(1, 1);
    List<Span> batch = IntStream.rangeClosed(1, 30).mapToObj(i -> span(id, i, START + i)).toList();
    try (SpanStore store =
        ClickHouseStore.open(TestClickHouse.shared().newDatabase(), 9, line -> {})) {
      assertThat(store.append(batch)).isEqualTo(new AppendOutcome.Stored(30, 0, 0));
      assertThat(store.append(batch)).isEqualTo(new AppendOutcome.Stored(0, 30, 0));

      assertThat(store.counts().spans()).isEqualTo(30);
      assertThat(store.withWarnings(warnings::add).trace(id).orElseThrow().spans()).hasSize(9);
      assertThat(warnings)
          .singleElement()
          .extracting(StoreWarning::message)
          .asString()
          .contains("more than 9 spans");
    }
  }
}
