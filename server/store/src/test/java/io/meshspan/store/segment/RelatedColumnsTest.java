package io.meshspan.store.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Correlated columns and nearby link targets take less space and round-trip. */
final class RelatedColumnsTest {
  private static final int SPANS = 3_000;
  private static final int THREADS = 16;

  private final Random random = new Random(Long.getLong("test.seed", 20_261_127L));

  @TempDir Path directory;

  @Test
  void predictsThreadIdsFromThreadNames() throws Exception {
    // Three processes have threads with the same names but different ids. One span in fifty has
    // another thread's id, and one in seven has no thread.
    int[] named = random.ints(SPANS, 0, THREADS).toArray();
    int[] others = random.ints(SPANS, 0, THREADS).toArray();
    long related = writtenAndRead(i -> ofThread(i, named[i], i % 50 == 0 ? others[i] : named[i]));
    long unrelated = writtenAndRead(i -> ofThread(i, named[i], others[i]));
    assertThat(related).isLessThan(unrelated - SPANS / 4);
  }

  private static List<Attribute> ofThread(int span, int name, int id) {
    return span % 7 == 0
        ? List.of()
        : List.of(
            Attribute.of("thread.id", 1_000L * (span % 3) + 31L * id),
            Attribute.of("thread.name", "worker-" + name));
  }

  private long writtenAndRead(IntFunction<List<Attribute>> attributes) throws IOException {
    return writtenAndRead(
        IntStream.range(0, SPANS)
            .mapToObj(
                i ->
                    Span.builder(new TraceId(1, 1 + i), new SpanId(1 + i), "raft.commit")
                        .times(1 + i, 2 + i)
                        .attributes(attributes.apply(i))
                        .resource(Resource.ofService("node-" + i % 3))
                        .build())
            .toList());
  }

  @Test
  void storesNoIdForLinksToNearbySpans() throws Exception {
    List<Span> near = new ArrayList<>();
    List<Span> far = new ArrayList<>();
    for (int i = 0; i < SPANS; i++) {
      SpanId id = new SpanId(random.nextLong() | 1);
      // Links to the span itself or to an earlier trace, sometimes in an earlier block. The far
      // links have span ids that do not exist.
      int to = i - random.nextInt(Math.min(i + 1, 1_000));
      near.add(linked(i, id, i == to ? id : near.get(to).spanId(), to));
      far.add(linked(i, id, new SpanId(random.nextLong() | 1), to));
    }
    assertThat(writtenAndRead(near)).isLessThan(writtenAndRead(far) - SPANS * 4);
  }

  private static Span linked(int number, SpanId id, SpanId to, int trace) {
    return Span.builder(new TraceId(1, 1 + number), id, "ledger.block.creation")
        .times(1 + number, 2 + number)
        .links(List.of(Link.to(new TraceId(1, 1 + trace), to)))
        .build();
  }

  /** Asserts that the spans round-trip, and returns the segment's size in bytes. */
  private long writtenAndRead(List<Span> spans) throws IOException {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    try (SegmentWriter writer = new SegmentWriter(written::write)) {
      for (Span span : spans) {
        writer.add(span.traceId(), List.of(span));
      }
      writer.finish(new SegmentLineage(spans.size(), 0, List.of(), List.of()));
    }
    Path file = Files.createTempFile(directory, "segment", null);
    Files.write(file, written.toByteArray());
    List<Span> read = new ArrayList<>();
    Segment segment = Segment.open(file, 1);
    segment.oldestFirst().forEachRemaining(part -> read.addAll(part.spans().get()));
    assertThat(read).isEqualTo(spans);
    // A lookup by id, which skips all earlier rows of the block.
    assertThat(segment.spansOf(new TraceId(1, SPANS))).containsExactly(spans.get(SPANS - 1));
    return written.size();
  }
}
