package io.meshspan.store.segment;

import static io.meshspan.store.segment.TestSegments.span;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TextField;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Trace n fills block n - 1. The service "rare" has no span in the second of three block ranges.
 */
@Tag("slow")
final class MatchingBlocksTest {
  private static final List<Long> RARE_TRACES = List.of(9L, 20L, 21L, 32L, 65L);
  private static final long TAGGED_TRACE = 40;
  private static final SpanPredicate RARE = new SpanPredicate.OnService("rare"::equals);

  private static byte[] file;
  private static ByteBuffer counts;

  @BeforeAll
  static void write() throws IOException {
    file =
        TestSegments.write(
            IntStream.rangeClosed(1, 70).mapToObj(MatchingBlocksTest::trace).toList());
    counts = ByteBuffer.wrap(ShapeCounts.of(TestSegments.open(1, file), 1_000));
  }

  private static List<Span> trace(int number) {
    List<Span> spans = new ArrayList<>();
    spans.add(
        span(number, 1, RARE_TRACES.contains((long) number) ? "rare" : "usual")
            .attributes(List.of(Attribute.of("number", "n" + number)))
            .build());
    for (int id = 2; id <= SegmentWriter.ROWS_PER_BLOCK; id++) {
      spans.add(span(number, id, "usual").build());
    }
    return spans;
  }

  private static Segment open(byte[] bytes, boolean hasCounts) throws IOException {
    Segment segment = TestSegments.open(1, bytes);
    if (hasCounts) {
      segment.useShapeCounts(
          shapes -> Optional.of(ShapeCounts.sum(new ByteReader(counts), shapes)));
    }
    return segment;
  }

  private static void assertFinds(Segment segment, SpanPredicate predicate, List<Long> traces) {
    List<Long> observed = new ArrayList<>();
    Next next =
        segment.observe(
            SpanProjection.of(TimeRange.ALWAYS, predicate),
            span -> {
              observed.add(span.traceId().low());
              return Next.CONTINUE;
            });
    List<Long> scanned = new ArrayList<>();
    segment
        .newestFirst(new TraceFilter(TimeRange.ALWAYS, predicate), id -> false, () -> true)
        .forEachRemaining(part -> scanned.add(0, part.id().low()));

    assertThat(next).isEqualTo(Next.CONTINUE);
    assertThat(observed).isEqualTo(traces);
    assertThat(scanned).isEqualTo(traces);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void findsRareSpansInOrder(boolean hasCounts) throws IOException {
    Segment segment = open(file, hasCounts);
    SpanPredicate tagged = SpanPredicate.OnAttribute.ofText("number", "n" + TAGGED_TRACE);

    assertFinds(segment, RARE, RARE_TRACES);
    assertFinds(
        segment,
        RARE.and(new SpanPredicate.OnStart(new TimeRange(30_000_000, Long.MAX_VALUE))),
        List.of(32L, 65L));
    assertFinds(
        segment,
        new SpanPredicate.WithRelative(
            RARE, SpanPredicate.Relation.CHILD, SpanPredicate.anything()),
        RARE_TRACES);
    assertFinds(
        segment,
        new SpanPredicate.Any(List.of(RARE, tagged)),
        List.of(9L, 20L, 21L, 32L, TAGGED_TRACE, 65L));
  }

  /** A corrupt block is noticed only if it is read. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void countsLetAScanSkipABlockRange(boolean hasCounts) throws IOException {
    byte[] corrupt = file.clone();
    corrupt[open(file, false).index().entries().get(50).offset()]++;
    Segment segment = open(corrupt, hasCounts);

    assertFinds(segment, RARE, RARE_TRACES);
    assertThat(segment.damagedBlocks()).hasSize(hasCounts ? 0 : 1);
  }

  @Test
  void blocksWhoseShapesAreKnownAreReadOnlyIfOneMayMatch() throws IOException {
    Segment segment = open(file, false);
    RowFilter rare =
        new RowFilter(
            segment,
            segment.tables(),
            TimeRange.ALWAYS,
            RARE,
            CompiledPredicate.CompleteTraces.NONE);
    assertThat(IntStream.range(0, 70).filter(rare::mayMatch)).hasSize(70);

    var unused = ShapeCounts.of(segment, 1_000);

    assertThat(IntStream.range(0, 70).filter(rare::mayMatch).mapToObj(block -> block + 1L))
        .isEqualTo(RARE_TRACES);
    assertFinds(segment, RARE, RARE_TRACES);
  }

  @Test
  void anEmptyTextDoesNotMatchAnEventWithoutAName() throws IOException {
    Span span = span(1, 1, "shop").events(List.of(new Event("", 0, List.of(), 0))).build();
    Segment segment = open(TestSegments.write(List.of(List.of(span))), false);

    assertFinds(segment, new SpanPredicate.OnText(TextField.EVENT_NAME, ""), List.of());
  }

  @Test
  void onlyShapesWithAnAttributeMayMatchItsValue() throws IOException {
    SegmentTables tables = open(file, false).tables();
    CompiledPredicate tagged =
        CompiledPredicate.of(
            SpanPredicate.OnAttribute.ofText("number", "n1"),
            tables,
            CompiledPredicate.CompleteTraces.NONE);

    assertThat(
            tagged.possibleShapes(tables.shapes().size()).stream().mapToObj(tables.shapes()::get))
        .hasSize(2)
        .noneMatch(shape -> shape.has(SpanShape.HAS_PARENT));
  }

  @Test
  void anObserverCanStopAScanThatHasReadAhead() throws IOException {
    List<Long> observed = new ArrayList<>();

    Next next =
        open(file, true)
            .observe(
                SpanProjection.of(TimeRange.ALWAYS, RARE),
                SpanObserver.asLongAs(
                    () -> observed.size() < 2,
                    span -> {
                      observed.add(span.traceId().low());
                      return Next.CONTINUE;
                    }));

    assertThat(next).isEqualTo(Next.STOP);
    assertThat(observed).containsExactly(9L, 20L);
  }
}
