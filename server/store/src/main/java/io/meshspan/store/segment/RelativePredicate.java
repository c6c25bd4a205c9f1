package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate.Relation;
import io.meshspan.store.bytes.LongSet;
import java.util.BitSet;

/**
 * Evaluates a structural hint: drops the traces in which no matching row has the required relative.
 * It keeps traces that one block cannot decide: those with spans in other blocks, and those in
 * which spans share an id.
 */
record RelativePredicate(
    CompiledPredicate self,
    Relation relation,
    CompiledPredicate relative,
    CompleteTraces completeTraces)
    implements CompiledPredicate {
  @Override
  public BitSet rows(Block block) {
    BitSet rows = self.rows(block);
    if (rows.isEmpty()) {
      return rows;
    }
    BitSet relatives = relative.matchesNothing() ? new BitSet() : relative.rows(block);
    int[] firstRows = block.firstRows();
    int trace = 0;
    for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(firstRows[trace + 1])) {
      while (firstRows[trace + 1] <= row) {
        trace++;
      }
      Part part = new Part(block, firstRows[trace], firstRows[trace + 1]);
      if (!mayBeRelated(part, rows, relatives) && completeTraces.contains(block, trace)) {
        rows.clear(part.from, part.to);
      }
    }
    return rows;
  }

  private boolean mayBeRelated(Part part, BitSet rows, BitSet relatives) {
    if (!part.hasAny(relatives)) {
      return false;
    }
    return switch (relation) {
          case SAME_TRACE -> true;
          case PARENT -> part.hasDescendant(rows, relatives, false);
          case CHILD -> part.hasDescendant(relatives, rows, false);
          case ANCESTOR -> part.hasDescendant(rows, relatives, true);
          case DESCENDANT -> part.hasDescendant(relatives, rows, true);
        }
        || part.hasSharedIds();
  }

  @Override
  public boolean matchesNothing() {
    return self.matchesNothing();
  }

  @Override
  public BitSet possibleShapes(int count) {
    return self.possibleShapes(count);
  }

  @Override
  public boolean mayMatch(StringBloomFilter texts) {
    return self.mayMatch(texts);
  }

  /** The rows of a trace in a block; {@code to} is exclusive. */
  private record Part(Block block, int from, int to) {
    /** Up to this many rows, comparing all pairs is faster than a hash set. */
    private static final int MAX_COMPARED_ROWS = 16;

    boolean hasAny(BitSet rows) {
      int next = rows.nextSetBit(from);
      return next >= 0 && next < to;
    }

    /**
     * Whether a row in {@code lower} is a child of a row in {@code upper}, or with {@code
     * atAnyDepth} a descendant.
     */
    boolean hasDescendant(BitSet lower, BitSet upper, boolean atAnyDepth) {
      int[] parents = block.parentRows();
      // Visits each row once, even if the parents form a cycle.
      BitSet visited = new BitSet(to - from);
      for (int row = lower.nextSetBit(from);
          row >= 0 && row < to;
          row = lower.nextSetBit(row + 1)) {
        for (int at = row; parents[at] >= 0 && !visited.get(at - from); at = parents[at]) {
          if (upper.get(parents[at])) {
            return true;
          } else if (!atAnyDepth) {
            break;
          }
          visited.set(at - from);
        }
      }
      return false;
    }

    boolean hasSharedIds() {
      long[] ids = block.numbers(Section.SPAN_IDS);
      if (to - from <= MAX_COMPARED_ROWS) {
        return hasEqualPair(ids);
      }
      LongSet seen = new LongSet();
      for (int row = from; row < to; row++) {
        if (!seen.add(ids[row])) {
          return true;
        }
      }
      return false;
    }

    private boolean hasEqualPair(long[] ids) {
      for (int row = from + 1; row < to; row++) {
        for (int other = from; other < row; other++) {
          if (ids[other] == ids[row]) {
            return true;
          }
        }
      }
      return false;
    }
  }
}
