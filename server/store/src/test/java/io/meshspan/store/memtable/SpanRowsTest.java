package io.meshspan.store.memtable;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TracePosition;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.TracePart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SpanRowsTest {
  private static final TraceId TRACE = new TraceId(1, 1);

  private final SpanRows rows = new SpanRows(new ChunkPool());

  private static SpanBuilder span(long trace, long id, long start) {
    return Span.builder(new TraceId(1, trace), new SpanId(id), "GET").times(start, start + 1);
  }

  private RowScan scan(SpanPredicate predicate) {
    return new RowScan(
        rows,
        new TraceFilter(TimeRange.ALWAYS, predicate),
        SpanPredicate.anything(),
        id -> false,
        () -> true);
  }

  @Test
  void aReaderKeepsTheVersionThatWasPublishedWhenItStarted() {
    Span first = span(1, 1, 10).build();
    Span second = span(1, 1, 20).build();
    rows.add(first);
    rows.publish();
    Row early = rows.published();

    rows.add(second, 0);
    assertThat(rows.published().spansOf(TRACE)).containsExactly(first);
    rows.publish();

    assertThat(early.spansOf(TRACE)).containsExactly(first);
    assertThat(rows.published().spansOf(TRACE)).containsExactly(second);
  }

  @Test
  void storesARepeatedStatementOnceButCountsItsSize() {
    List<Attribute> statement = List.of(Attribute.of("db.query.text", "x".repeat(1_000)));
    for (int id = 1; id <= 3; id++) {
      rows.add(span(1, id, 10).attributes(statement).build());
    }

    assertThat(rows.chunkOf(2).details(2).remaining()).isLessThan(20);
    assertThat(rows.written().at(2).span().attributes()).isEqualTo(statement);
    assertThat(rows.bytes()).isGreaterThan(3_000);
  }

  @Test
  void keepsMoreRepeatedStringsThanItCanShare() {
    List<Span> spans =
        IntStream.range(1, 40_000)
            .mapToObj(
                i -> span(1, i, i).attributes(List.of(Attribute.of("id", "m-" + i / 2))).build())
            .toList();

    spans.forEach(rows::add);

    assertThat(rows.written().spansOf(TRACE)).isEqualTo(spans);
  }

  @Test
  void scansTracesByTheirStartInWhateverOrderSpansArrive() {
    Random random = new Random(1);
    Map<TraceId, Long> starts = new HashMap<>();
    for (int i = 1; i <= 5_000; i++) {
      Span span = span(1 + i / 4 + random.nextInt(100), i, 1 + i / 10 + random.nextInt(80)).build();
      rows.add(span);
      starts.merge(span.traceId(), span.startEpochNanos(), Math::min);
    }
    rows.publish();

    List<TracePosition> scanned = new ArrayList<>();
    scan(SpanPredicate.anything()).forEachRemaining(part -> scanned.add(part.position()));

    assertThat(scanned)
        .isEqualTo(
            starts.keySet().stream()
                .map(id -> new TracePosition(starts.get(id), id))
                .sorted()
                .toList());
  }

  @Test
  void findsTheNewestTraceInTheLastChunkAlone() {
    for (int i = 1; i <= 10 * RowChunk.ROWS; i++) {
      rows.add(span(i, 1, i).build());
    }
    rows.publish();
    int[] tested = {0};

    TracePart newest = scan(new SpanPredicate.OnDuration(nanos -> ++tested[0] > 0)).next();

    assertThat(newest.startEpochNanos()).isEqualTo(10L * RowChunk.ROWS);
    assertThat(tested[0]).isLessThan(2 * RowChunk.ROWS);
  }

  @Test
  void readersSeeOnlyWholeBatchesWhileTheTablesGrow() {
    IntFunction<List<Span>> batch =
        trace ->
            IntStream.of(1, 2, 3)
                .mapToObj(
                    id ->
                        span(trace, id, trace)
                            .attributes(List.of(Attribute.of("id", "m-" + trace)))
                            .build())
                .toList();
    Runnable write =
        () ->
            IntStream.rangeClosed(1, 20_000)
                .forEach(
                    trace -> {
                      batch.apply(trace).forEach(rows::add);
                      rows.publish();
                    });
    CompletableFuture<Void> writer = CompletableFuture.runAsync(write);

    for (boolean isLast = false; !isLast; ) {
      isLast = writer.isDone();
      RowScan scan = scan(SpanPredicate.anything());
      if (isLast || scan.hasNext()) {
        TracePart newest = scan.next();
        assertThat(newest.spans().get()).isEqualTo(batch.apply((int) newest.id().low()));
      }
    }
    writer.join();
  }

  @Test
  void aRecycledChunkShowsNothingOfItsEarlierRows() {
    ChunkPool pool = new ChunkPool();
    SpanRows flushed = new SpanRows(pool);
    flushed.add(span(1, 1, 10).parent(Optional.of(new SpanId(9))).build());
    flushed.add(span(1, 1, 20).build(), 0);
    RowChunk chunk = flushed.chunkOf(0);
    flushed.recycle();

    SpanRows next = new SpanRows(pool);
    List<Span> spans = List.of(span(1, 2, 1).build(), span(1, 3, 2).build());
    spans.forEach(next::add);

    assertThat(next.chunkOf(0)).isSameAs(chunk);
    assertThat(next.written().spansOf(TRACE)).isEqualTo(spans);
  }

  @Test
  void keepsDetailsOfAnySizeAcrossPages() {
    List<Span> spans =
        IntStream.range(1, 300)
            .mapToObj(
                i ->
                    span(1, i, i)
                        .attributes(List.of(Attribute.of("text", "x".repeat(i * 131))))
                        .build())
            .toList();

    spans.forEach(rows::add);

    assertThat(rows.written().spansOf(TRACE)).isEqualTo(spans);
  }
}
