package io.meshspan.store.segment;

import io.meshspan.store.model.TraceId;
import java.util.List;

/**
 * How a segment was produced, and what it supersedes.
 *
 * @param newTraces how many of its traces had no span in an older segment
 * @param level 0 for a flushed memtable, otherwise one more than that of the merged segments
 * @param replaces the numbers of the merged segments, which can be deleted
 * @param revisedTraces the traces in which it replaces a span of another segment
 */
public record SegmentLineage(
    long newTraces, int level, List<Long> replaces, List<TraceId> revisedTraces) {
  public SegmentLineage {
    replaces = List.copyOf(replaces);
    revisedTraces = List.copyOf(revisedTraces);
  }
}
