package io.meshspan.store.segment;

import io.meshspan.store.model.TraceId;
import java.util.List;

/**
 * The origin of a segment.
 *
 * @param tracesBegun how many of its traces had no span in an older segment
 * @param level 0 for a memtable's segment, otherwise one more than that of the merged segments
 * @param replaces the numbers of the merged segments, which can be deleted
 * @param revisedTraces the traces in which it replaces a span of another segment
 */
public record SegmentHistory(
    long tracesBegun, int level, List<Long> replaces, List<TraceId> revisedTraces) {
  public SegmentHistory {
    replaces = List.copyOf(replaces);
    revisedTraces = List.copyOf(revisedTraces);
  }

  public SegmentHistory(long tracesBegun, int level, List<Long> replaces) {
    this(tracesBegun, level, replaces, List.of());
  }
}
