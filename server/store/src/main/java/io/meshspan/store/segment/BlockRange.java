package io.meshspan.store.segment;

import io.meshspan.store.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adjacent blocks of a segment that one thread reads. They are many enough that their sums are far
 * fewer than their spans, and few enough to be read in milliseconds.
 *
 * @param to exclusive
 */
record BlockRun(int from, int to) {
  private static final int MAX_BLOCKS = 32;

  /** The runs with spans that may start in a range. Their bounds do not depend on the range. */
  static List<BlockRun> of(BlockIndex index, TimeRange range) {
    List<BlockRun> runs = new ArrayList<>();
    int blocks = index.entries().size();
    for (int from = 0; from < blocks; from += MAX_BLOCKS) {
      BlockRun run = new BlockRun(from, Math.min(blocks, from + MAX_BLOCKS));
      if (run.bounds(index).anyMatch(bounds -> bounds.overlap(range))) {
        runs.add(run);
      }
    }
    return runs;
  }

  Stream<BlockBounds> bounds(BlockIndex index) {
    return index.entries().subList(from, to).stream().map(BlockIndex.Entry::bounds);
  }
}
