package io.meshspan.store.segment;

import static io.meshspan.store.segment.SegmentWriter.MAX_UNSPLIT_SPANS;
import static io.meshspan.store.segment.SegmentWriter.ROWS_PER_BLOCK;
import static io.meshspan.store.segment.TestSegments.span;
import static io.meshspan.store.segment.TestSegments.traceId;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import java.io.IOException;
import java.util.List;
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
