package io.meshspan.store.segment;

import io.meshspan.store.TracePosition;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.function.Supplier;

/**
 * The spans of a trace in one source.
 *
 * @param startEpochNanos of the first span
 * @param spans decoded on request, in the order of their start
 */
public record TracePart(TraceId id, long startEpochNanos, Supplier<List<Span>> spans) {
  /** Its place among the parts of its source. */
  public TracePosition position() {
    return new TracePosition(startEpochNanos, id);
  }
}
