package io.meshspan.store.segment;

import io.meshspan.store.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A range of blocks, the unit of work of a parallel scan. It is large enough for aggregation to pay
 * off, and small enough to be read in milliseconds.
 *
 * @param to exclusive
 */
record BlockRange(int from, int to) {
  static final int MAX_BLOCKS = 32;

  /**
   * Returns the block ranges that overlap a time range. Their boundaries are fixed, so results can
   * be cached by block range.
   */
  static List<BlockRange> of(BlockIndex index, TimeRange range) {
    List<BlockRange> ranges = new ArrayList<>();
    int blocks = index.entries().size();
    for (int from = 0; from < blocks; from += MAX_BLOCKS) {
      BlockRange run = new BlockRange(from, Math.min(blocks, from + MAX_BLOCKS));
      if (run.bounds(index).anyMatch(bounds -> bounds.overlaps(range))) {
        ranges.add(run);
      }
    }
    return ranges;
  }

  /** Its position among the block ranges of a segment. */
  int number() {
    return from / MAX_BLOCKS;
  }

  boolean isWithin(BlockIndex index, TimeRange range) {
    for (int block = from; block < to; block++) {
      if (!index.entries().get(block).bounds().isWithin(range)) {
        return false;
      }
    }
    return true;
  }

  Stream<BlockBounds> bounds(BlockIndex index) {
    return index.entries().subList(from, to).stream().map(BlockIndex.Entry::bounds);
  }
}
