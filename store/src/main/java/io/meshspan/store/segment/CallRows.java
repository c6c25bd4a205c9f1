package io.meshspan.store.segment;

import io.meshspan.store.CallObserver;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.SpanId;
import java.util.BitSet;

/** Finds the calls between services in the columns of a segment. */
final class CallRows {
  private final Segment segment;
  private final TimeRange range;
  private final CallSums sums;
  private final CalleeObserver unresolved;

  private CallRows(Segment segment, TimeRange range, CallSums sums, CalleeObserver unresolved) {
    this.segment = segment;
    this.range = range;
    this.sums = sums;
    this.unresolved = unresolved;
  }

  static Next show(
      Segment segment, TimeRange range, CallObserver known, CalleeObserver unresolved) {
    CallSums sums = new CallSums(known);
    CallRows rows = new CallRows(segment, range, sums, unresolved);
    for (Block block : segment.blocks(bounds -> bounds.overlap(range))) {
      if (rows.add(block) == Next.STOP || sums.flush() == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }

  private Next add(Block block) {
    int[] parents = block.parentRows();
    boolean isInRange = block.bounds().isWithin(range);
    BitSet hidden = segment.hiddenRows(block);
    int nextForeign = 0;
    for (int row = 0; row < parents.length; row++) {
      int parent = parents[row];
      int foreign = parent == Block.FOREIGN_PARENT ? nextForeign++ : -1;
      if (parent == Block.NO_PARENT
          || hidden.get(row)
          || !(isInRange || range.contains(block.starts()[row]))) {
        continue;
      }
      if (foreign < 0 && !hidden.get(parent)) {
        sums.add(block.shape(parent), block.shape(row));
        continue;
      }
      long id =
          foreign < 0
              ? block.numbers(Section.SPAN_IDS)[parent]
              : block.numbers(Section.FOREIGN_PARENTS)[foreign];
      BlockTraces traces = new BlockTraces(segment, block);
      Resource callee = block.shape(row).resource();
      if (unresolved.see(traces.id(traces.traceOf(row)), new SpanId(id), callee) == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }
}
