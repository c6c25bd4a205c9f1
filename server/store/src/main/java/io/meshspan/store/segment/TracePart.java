package io.meshspan.store.segment;

import io.meshspan.store.TracePosition;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.function.Supplier;

/**
 * The spans of a trace in one memtable, or in one block of a segment.
 *
 * @param startEpochNanos the start of the trace's first span in this source
 * @param spans decoded on request, in the order of their start
 */
public record TracePart(TraceId id, long startEpochNanos, Supplier<List<Span>> spans) {
  /** Its sort key in a scan. */
  public TracePosition position() {
    return new TracePosition(startEpochNanos, id);
  }
}
