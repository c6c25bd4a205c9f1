package io.meshspan.store.segment;

import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import io.meshspan.store.SeedSpans;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.TextField;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** The first byte selects a segment and the part that the rest replaces. Other inputs are files. */
final class SegmentFuzzTest extends FuzzTarget {
  private static final Path PATH = Path.of("1.segment");
  private static final TimeRange RANGE = new TimeRange(2, Long.MAX_VALUE);
  private static final SpanPredicate PREDICATE =
      new SpanPredicate.Any(
          List.of(
              SpanPredicate.OnAttribute.ofText(EnumSet.allOf(Place.class), "k", "é✓"),
              new SpanPredicate.OnText(TextField.EVENT_NAME, "e"),
              new SpanPredicate.OnText(TextField.STATUS_MESSAGE, "m"),
              SpanPredicate.OnDuration.between(0, 100)));
  private static final List<Consumer<Segment>> QUERIES =
      List.of(
          segment -> {
            segment.spansOf(SeedSpans.TRACE);
            segment.hide(SeedSpans.TRACE, BitSet.valueOf(new long[] {1}));
            segment.operations();
          },
          segment -> segment.oldestFirst().forEachRemaining(part -> segment.partsOf(part.id())),
          segment ->
              segment
                  .newestFirst(new TraceFilter(RANGE, PREDICATE), id -> false, () -> true)
                  .forEachRemaining(
                      part -> {
                        var unused = part.spans().get();
                      }),
          segment ->
              segment.observe(
                  new SpanProjection(RANGE, PREDICATE, List.of("k")), SegmentFuzzTest::read),
          segment -> {
            var sources = new CallerSources(List.of(segment));
            for (var task : CallAggregator.tasks(segment, RANGE, sources, CallSums.NONE)) {
              CallCount.report(task.get(), (from, to, calls) -> Next.CONTINUE);
            }
            segment.resourcesOf(SeedSpans.TRACE, new BlockCache(), (id, resource) -> {});
          },
          segment ->
              RowAggregator.tasks(
                      segment,
                      new SpanProjection(RANGE, PREDICATE, List.of("k")),
                      SpanGrouping.AS_ROLLUPS)
                  .forEach(task -> task.get().reportTo(SegmentFuzzTest::read)),
          segment -> {
            segment.addKeys(RANGE, new HashSet<>());
            segment.linksTo(Set.of(new TraceId(3, 4)));
          },
          segment -> {
            segment.operations();
            segment.rollups().stored();
            segment.starts().ifPresent(range -> segment.rollups().rollUp(range, new SpanRollups()));
          });

  private final List<SegmentParts> segments = new ArrayList<>();

  SegmentFuzzTest() {
    super(Mutator.Syntax.BINARY, IOException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    int selector = input.length > 0 ? input[0] & 0xFF : 0;
    boolean isFile = selector >= segments.size() * SegmentParts.COUNT;
    byte[] file =
        isFile
            ? input
            : segments
                .get(selector / SegmentParts.COUNT)
                .with(selector % SegmentParts.COUNT, Mutator.replace(input, 0, 1));
    Segment segment = Segment.of(PATH, 1, ByteBuffer.wrap(file));
    try {
      if (isFile) {
        QUERIES.forEach(query -> query.accept(segment));
      } else {
        // Only one, since the first query that meets damage hides it from the others.
        QUERIES.get(Math.floorMod(Arrays.hashCode(input), QUERIES.size())).accept(segment);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return segment.damagedBlocks().isEmpty();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    List<byte[]> seeds = new ArrayList<>();
    for (List<Span> spans :
        List.of(SeedSpans.everyField(), SeedSpans.many(8), SeedSpans.many(100))) {
      segments.add(new SegmentParts(spans));
    }
    for (int part = 0; part < SegmentParts.COUNT; part++) {
      seeds.add(seed(0, part));
    }
    seeds.addAll(Collections.nCopies(4, seed(0, SegmentParts.BLOCK)));
    seeds.addAll(
        List.of(
            seed(1, SegmentFormat.TABLES),
            seed(1, SegmentParts.BLOCK),
            seed(2, SegmentParts.BLOCK)));
    return seeds;
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return SeedSpans.shapes(SegmentParts::write);
  }

  private byte[] seed(int segment, int part) {
    return Mutator.replace(
        segments.get(segment).part(part), 0, 0, (byte) (segment * SegmentParts.COUNT + part));
  }

  private static Next read(SpanCursor span) {
    span.series();
    span.traceId();
    span.startEpochNanos();
    span.durationNanos();
    span.attribute(0);
    return Next.CONTINUE;
  }
}
