package io.meshspan.store.segment;

import static io.meshspan.store.segment.SegmentWriter.MAX_UNSPLIT_SPANS;
import static io.meshspan.store.segment.SegmentWriter.ROWS_PER_BLOCK;
import static io.meshspan.store.segment.TestSegments.span;
import static io.meshspan.store.segment.TestSegments.traceId;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which blocks a trace is in, and which ones a query reads. */
final class BlocksTest {
  private static List<Span> trace(int trace, int spans) {
    return IntStream.rangeClosed(1, spans).mapToObj(id -> span(trace, id, "a").build()).toList();
  }

  @Test
  void aSmallTraceThatDoesNotFitBeginsTheNextBlock() throws IOException {
    List<Span> small = trace(2, MAX_UNSPLIT_SPANS);
    Segment segment =
        TestSegments.open(1, TestSegments.write(List.of(trace(1, ROWS_PER_BLOCK - 1), small)));

    assertThat(segment.partsOf(traceId(2))).isOne();
    assertThat(segment.spansOf(traceId(2))).isEqualTo(small);
  }

  @Test
  void aLargeTraceFillsItsBlocks() throws IOException {
    List<Span> large = trace(2, MAX_UNSPLIT_SPANS + 1);
    Segment segment =
        TestSegments.open(1, TestSegments.write(List.of(trace(1, ROWS_PER_BLOCK - 1), large)));

    assertThat(segment.partsOf(traceId(2))).isEqualTo(2);
    assertThat(segment.spansOf(traceId(2))).isEqualTo(large);
  }

  @Test
  void theTracesOfABlockCanBeReadInAnyOrder() throws IOException {
    List<List<Span>> traces = new ArrayList<>();
    for (int trace = 1; trace <= 150; trace++) {
      List<Attribute> attributes = List.of(Attribute.of("number", (long) trace));
      SpanBuilder full =
          span(trace, 3 + trace % 5, "a")
              .attributes(attributes)
              .status(new Status(Status.Code.ERROR, "error " + trace))
              .traceState("a=" + trace)
              .dropped(new Dropped(trace, 0, 0))
              .events(Collections.nCopies(trace % 3, new Event("retry", trace, attributes, 0)))
              .links(
                  Collections.nCopies(
                      trace % 4, Link.to(traceId(1_000 + trace), new SpanId(trace))))
              .fragment(SpanFragment.ofCode(16, Collections.nCopies(trace % 4, (long) trace)));
      traces.add(List.of(span(trace, 1, "a").build(), span(trace, 2, "b").build(), full.build()));
    }
    Segment segment = TestSegments.open(1, TestSegments.write(traces));
    BlockCache cache = new BlockCache();
    Collections.shuffle(traces, new Random(1));

    assertThat(traces)
        .allSatisfy(
            spans -> assertThat(segment.spansOf(spans.get(0).traceId(), cache)).isEqualTo(spans));
  }

  /** A corrupt block is reported when it is read, which reveals the read. */
  @Test
  void aSearchForLinksReadsNoBlockOfASegmentWithoutThem() throws IOException {
    Span linking = span(1, 1, "a").links(List.of(Link.to(traceId(7), new SpanId(1)))).build();
    byte[] file = TestSegments.write(List.of(List.of(linking)));
    file[SegmentFormat.HEADER_BYTES]++;
    Segment segment = TestSegments.open(1, file);

    assertThat(segment.linksTo(Set.of(traceId(8)))).isEmpty();
    assertThat(segment.damagedBlocks()).isEmpty();

    assertThat(segment.linksTo(Set.of(traceId(7)))).isEmpty();
    assertThat(segment.damagedBlocks()).hasSize(1);
  }
}
