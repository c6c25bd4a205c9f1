package io.meshspan.store.disk;

import static io.meshspan.store.disk.TestStores.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.store.SameAnswers;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanFragment.TimeSource;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Behaviour that needs many blocks or segments. */
@Tag("slow")
final class ManySegmentsTest {
  private static final long SECOND = 1_000_000_000;
  private static final TraceId LINKED = new TraceId(9, 9);

  /** The offset after a segment's header. */
  private static final int FIRST_BLOCK = 5;

  @TempDir Path directory;
  private final SpanStore model = new MemoryStore(StoreLimits.ofThisJvm());

  private DiskStore storeOf(List<List<Span>> segments) throws IOException {
    DiskStore store = TestStores.open(directory, DiskStoreOptions.standard().memTableSpans(1));
    for (List<Span> spans : segments) {
      store.append(spans);
      model.append(spans);
      await().until(() -> store.segmentSpans() == model.counts().spans());
    }
    return store;
  }

  private static SpanBuilder span(int trace, int id, String service) {
    return Span.builder(new TraceId(1, 1L + trace), new SpanId(id), service + " works")
        .times(trace * SECOND / 100 + id, trace * SECOND / 100 + id + 1_000L * (trace % 977))
        .parent(id == 1 ? Optional.empty() : Optional.of(new SpanId(id - 1L)))
        .resource(Resource.ofService(service));
  }

  private static List<Span> withTerms(int spans, int distinct) {
    return IntStream.range(0, spans)
        .mapToObj(
            i ->
                span(i, 1, "node-" + i % 3)
                    .attributes(
                        i % 7 == 0
                            ? List.of()
                            : List.of(Attribute.of("raft.term", "t" + i % distinct)))
                    .build())
        .toList();
  }

  @Test
  @Tag("rounds")
  void aggregatesSpansWithFewDistinctValues() throws IOException {
    // One task reads 32 blocks of 512 spans.
    int tasks = Boolean.getBoolean("test.soak") ? 3 : 2;
    int spans = (tasks - 1) * 16_384 + 4_000;
    try (DiskStore store = storeOf(List.of(withTerms(spans, 3)))) {
      SameAnswers.assertSameSums(
          store, model, TraceFilter.of(new TimeRange(3 * SECOND + 5, (spans / 100 - 10) * SECOND)));
      List<Long> counts = new ArrayList<>();
      store.sum(
          new SpanProjection(TimeRange.ALWAYS, SpanPredicate.anything(), List.of("raft.term")),
          SpanGrouping.WHOLE_RANGE,
          sum -> {
            counts.add(sum.count());
            return Next.CONTINUE;
          });
      assertThat(counts).hasSize(tasks * 6);
      assertThat(counts.stream().mapToLong(count -> count).sum()).isEqualTo(spans);
    }
  }

  @Test
  void reportsEverySpanIfValuesDoNotRepeat() throws IOException {
    try (DiskStore store = storeOf(List.of(withTerms(16_000, Integer.MAX_VALUE)))) {
      SameAnswers.assertSameSums(store, model, TraceFilter.of(TimeRange.ALWAYS));
    }
  }

  @Test
  void throwsWhatAPredicateThrowsOnAnotherThread() throws IOException {
    SpanPredicate failing =
        new SpanPredicate.OnAttribute(
            EnumSet.of(SpanPredicate.Place.SPAN),
            "raft.term",
            value -> {
              throw new CancellationException("too slow");
            });
    try (DiskStore store = storeOf(List.of(withTerms(10, 3)))) {
      assertThatThrownBy(
              () ->
                  store.sum(
                      SpanProjection.of(TimeRange.ALWAYS, failing),
                      SpanGrouping.WHOLE_RANGE,
                      sum -> Next.CONTINUE))
          .isInstanceOf(CancellationException.class)
          .hasMessage("too slow");
    }
  }

  /**
   * Ten segments of a hundred traces. Each has a span whose parent is missing, and every tenth a
   * child in the segment that is five away.
   */
  private static List<List<Span>> withSplitTraces() {
    List<List<Span>> segments = new ArrayList<>();
    IntStream.range(0, 10).forEach(i -> segments.add(new ArrayList<>()));
    for (int trace = 0; trace < 1_000; trace++) {
      segments.get(trace / 100).add(span(trace, 1, "front").build());
      segments.get(trace / 100).add(span(trace, 9, "orphan").build());
      if (trace % 10 == 0) {
        segments
            .get((trace / 100 + 5) % 10)
            .add(
                span(trace, 2, "back")
                    .links(trace == 500 ? List.of(Link.to(LINKED, new SpanId(9))) : List.of())
                    .build());
      }
    }
    return segments;
  }

  @Test
  void joinsTracesThatAreSplitAcrossDistantSegments() throws IOException {
    try (DiskStore store = storeOf(withSplitTraces())) {
      TraceFilter all = TraceFilter.of(TimeRange.ALWAYS);

      assertThat(SameAnswers.visited(store, all))
          .hasSize(1_000)
          .isEqualTo(SameAnswers.visited(model, all));
      assertThat(SameAnswers.calls(store, TimeRange.ALWAYS))
          .containsEntry("front -> back", 100)
          .isEqualTo(SameAnswers.calls(model, TimeRange.ALWAYS));
      assertThat(store.linksTo(Set.of(LINKED))).hasSize(1).isEqualTo(model.linksTo(Set.of(LINKED)));
    }
  }

  @Test
  void aStructuralScanSkipsOnlyTheSplitTracesThatLackTheRelative() throws IOException {
    List<List<Span>> segments = withSplitTraces();
    segments.get(7).add(span(10, 3, "deep").build());
    storeOf(segments).close();
    SpanPredicate above =
        new SpanPredicate.WithRelative(
            new SpanPredicate.OnService("front"::equals),
            SpanPredicate.Relation.DESCENDANT,
            new SpanPredicate.OnService("deep"::equals));
    try (DiskStore store = TestStores.open(directory, DiskStoreOptions.standard())) {
      store.append(List.of(span(20, 3, "deep").build(), span(30, 3, "other").build()));

      assertThat(SameAnswers.visited(store, TraceFilter.of(TimeRange.ALWAYS).having(above)))
          .extracting(Trace::id)
          .containsExactly(new TraceId(1, 21), new TraceId(1, 11));
    }
  }

  @Test
  void aStructuralScanSkipsOnlyTheRecentTracesThatLackTheRelative() throws IOException {
    storeOf(List.of(List.of(span(1, 2, "deep").build()))).close();
    SpanPredicate above =
        new SpanPredicate.WithRelative(
            new SpanPredicate.OnService("front"::equals),
            SpanPredicate.Relation.DESCENDANT,
            new SpanPredicate.OnName("deep works"::equals));

    try (DiskStore store = TestStores.open(directory, DiskStoreOptions.standard())) {
      store.append(
          IntStream.of(1, 2, 3).mapToObj(trace -> span(trace, 1, "front").build()).toList());
      store.append(List.of(span(2, 2, "deep").build()));

      assertThat(SameAnswers.visited(store, TraceFilter.of(TimeRange.ALWAYS).having(above)))
          .extracting(Trace::id)
          .containsExactly(new TraceId(1, 3), new TraceId(1, 2));
    }
  }

  @Test
  void aScanOmitsUnwantedAttributesExceptFromFragments() throws IOException {
    Attribute statement = Attribute.of("db.query.text", "select 1");
    List<Attribute> both = List.of(statement, Attribute.of("db.namespace", "stock"));
    SpanFragment fragment =
        new SpanFragment(TimeSource.REPORTED, TimeSource.REPORTED, SpanFragment.Shared.NO);
    Attribute orders = Attribute.of("db.namespace", "orders");
    List<Span> spans =
        List.of(
            span(1, 1, "shop")
                .attributes(List.of(Attribute.of("db.query.text", "select 2"), orders))
                .build(),
            span(1, 2, "shop").attributes(both).fragment(Optional.of(fragment)).build());

    try (DiskStore store = storeOf(List.of(spans))) {
      TraceFilter filter =
          new TraceFilter(TimeRange.ALWAYS, SpanPredicate.anything(), "db.namespace"::equals);

      assertThat(SameAnswers.visited(store, filter).get(0).spans())
          .extracting(Span::attributes)
          .containsExactly(List.of(orders), both);
    }
  }

  @Test
  void countsACallWhoseCallerArrivesAfterTheFirstQuery() throws IOException {
    try (DiskStore store = storeOf(withSplitTraces())) {
      assertThat(SameAnswers.calls(store, TimeRange.ALWAYS)).doesNotContainKey("late -> orphan");

      store.append(List.of(span(997, 8, "late").build()));

      assertThat(SameAnswers.calls(store, TimeRange.ALWAYS)).containsEntry("late -> orphan", 1);
    }
  }

  @Test
  void countsEachCallerThatIsAddedToTheMemTable() throws IOException {
    storeOf(withSplitTraces()).close();
    try (DiskStore store = TestStores.open(directory, DiskStoreOptions.standard())) {
      for (int callers = 1; callers <= 2; callers++) {
        store.append(List.of(span(990 + callers, 8, "late").build()));

        assertThat(SameAnswers.calls(store, TimeRange.ALWAYS))
            .containsEntry("late -> orphan", callers);
      }
    }
  }

  /** A corrupt block is reported when it is read, which reveals the read. */
  @Test
  void aSearchThatEndsEarlyReadsNoOlderSegment() throws IOException {
    Path older;
    try (DiskStore store =
        storeOf(List.of(List.of(span(1, 1, "old").build()), List.of(span(2, 1, "new").build())))) {
      older = store.snapshot().segments().get(0).path();
      store.sidecarBuilder.run(); // or it would read the block later
    }
    try (FileChannel file = FileChannel.open(older, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(new byte[] {-1}), FIRST_BLOCK);
    }
    try (DiskStore store = TestStores.open(directory, DiskStoreOptions.standard())) {
      Segment damaged = store.snapshot().segments().get(0);

      store.scan(TraceFilter.of(TimeRange.ALWAYS), trace -> Next.STOP);
      assertThat(damaged.damagedBlocks()).isEmpty();

      store.scan(TraceFilter.of(TimeRange.ALWAYS), trace -> Next.CONTINUE);
      assertThat(damaged.damagedBlocks()).hasSize(1);
    }
  }

  @Test
  void readsNoOperationsAgainAfterASegmentIsRemoved() throws IOException {
    try (DiskStore store =
        storeOf(List.of(List.of(span(1, 1, "old").build()), List.of(span(2, 1, "new").build())))) {
      OperationCatalog catalog = new OperationCatalog();
      Snapshot both = store.snapshot();
      List<Segment> segments = both.segments();
      assertThat(catalog.services(both)).containsExactly("new", "old");

      // The other file under the same number would show a second reading.
      Segment swapped = Segment.open(segments.get(0).path(), segments.get(1).number());

      assertThat(catalog.services(both.replace(segments, List.of(swapped)))).containsExactly("new");
    }
  }

  @Test
  void forgetsTheOperationsOfAnExpiredSegmentOnly() throws IOException {
    try (DiskStore store =
        storeOf(List.of(List.of(span(1, 1, "old").build()), List.of(span(2, 1, "new").build())))) {
      OperationCatalog catalog = new OperationCatalog();
      Snapshot both = store.snapshot();
      assertThat(catalog.services(both)).containsExactly("new", "old");

      assertThat(catalog.services(both.replace(both.segments().subList(0, 1), List.of())))
          .containsExactly("new");
    }
  }
}
