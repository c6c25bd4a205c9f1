package io.meshspan.store.segment;

import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Segments in memory. */
public final class TestSegments {
  private TestSegments() {}

  /** A span whose parent has the id before its own. Traces start in the order of their numbers. */
  static SpanBuilder span(int trace, int id, String service) {
    long start = 1_000_000L * trace + id;
    return Span.builder(traceId(trace), new SpanId(id), "work")
        .times(start, start + 1)
        .parent(id == 1 ? Optional.empty() : Optional.of(new SpanId(id - 1L)))
        .resource(Resource.ofService(service));
  }

  static TraceId traceId(int trace) {
    return new TraceId(1, trace);
  }

  static byte[] write(List<List<Span>> traces) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (SegmentWriter writer = new SegmentWriter(file::write)) {
      for (List<Span> spans : traces) {
        writer.add(spans.get(0).traceId(), spans);
      }
      writer.finish(new SegmentLineage(traces.size(), 0, List.of(), List.of()));
    }
    return file.toByteArray();
  }

  public static Segment open(long number, byte[] file) throws IOException {
    return Segment.of(Path.of("segment-" + number), number, ByteBuffer.wrap(file));
  }
}
