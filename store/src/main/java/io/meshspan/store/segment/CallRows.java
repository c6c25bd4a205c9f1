package io.meshspan.store.segment;

import io.meshspan.store.CallObserver;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.SpanId;
import java.util.BitSet;

/** Finds the calls between services in the columns of a segment. */
final class CallRows {
  private CallRows() {}

  static Next show(
      Segment segment, TimeRange range, CallObserver known, CalleeObserver unresolved) {
    for (Block block : segment.blocks(bounds -> bounds.overlap(range))) {
      if (show(segment, block, range, known, unresolved) == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }

  private static Next show(
      Segment segment,
      Block block,
      TimeRange range,
      CallObserver known,
      CalleeObserver unresolved) {
    BlockTraces traces = new BlockTraces(segment, block);
    long[] starts = block.starts();
    long[] parents = block.numbers(Section.PARENTS);
    long[] foreign = block.numbers(Section.FOREIGN_PARENTS);
    BitSet hidden = segment.hiddenRows(block);
    int nextParent = 0;
    int nextForeign = 0;
    for (int row = 0; row < starts.length; row++) {
      if (!block.shape(row).has(SpanShape.HAS_PARENT)) {
        continue;
      }
      int distance = (int) parents[nextParent++];
      long parent = distance == 0 ? foreign[nextForeign++] : 0;
      if (!range.contains(starts[row]) || hidden.get(row)) {
        continue;
      }
      if (hidden.get(row - distance)) {
        parent = block.numbers(Section.SPAN_IDS)[row - distance];
        distance = 0;
      }
      Resource callee = block.shape(row).resource();
      Next next =
          distance == 0
              ? unresolved.see(traces.id(traces.traceOf(row)), new SpanId(parent), callee)
              : known.accept(
                  known.nameOf(block.shape(row - distance).resource()), known.nameOf(callee));
      if (next == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }
}
