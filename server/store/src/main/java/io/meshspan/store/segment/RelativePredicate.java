package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate.Relation;
import io.meshspan.store.bytes.LongSet;
import java.util.BitSet;

/**
 * Drops the rows of traces in which no matching row has the wanted relative. It keeps all traces
 * that the block cannot decide: those with spans elsewhere, and those in which spans share an id.
 */
record RelativePredicate(
    CompiledPredicate self, Relation relation, CompiledPredicate relative, WholeTraces whole)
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
      if (!mayBeRelated(part, rows, relatives) && whole.contains(block, trace)) {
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
          case PARENT -> part.hasBelow(rows, relatives, false);
          case CHILD -> part.hasBelow(relatives, rows, false);
          case ANCESTOR -> part.hasBelow(rows, relatives, true);
          case DESCENDANT -> part.hasBelow(relatives, rows, true);
        }
        || part.hasSharedIds();
  }

  @Override
  public boolean matchesNothing() {
    return self.matchesNothing();
  }

  @Override
  public boolean mayMatch(StringFilter texts) {
    return self.mayMatch(texts);
  }

  /** The rows of a trace in a block; {@code to} is exclusive. */
  private record Part(Block block, int from, int to) {
    /** Up to here, comparing all pairs takes less time than a set. */
    private static final int MAX_COMPARED_ROWS = 16;

    boolean hasAny(BitSet rows) {
      int next = rows.nextSetBit(from);
      return next >= 0 && next < to;
    }

    /** Whether one of the lower rows is a child or, at any depth, a descendant of an upper one. */
    boolean hasBelow(BitSet lower, BitSet upper, boolean atAnyDepth) {
      int[] parents = block.parentRows();
      // Each row is left once, also in a cycle.
      BitSet left = new BitSet(to - from);
      for (int row = lower.nextSetBit(from);
          row >= 0 && row < to;
          row = lower.nextSetBit(row + 1)) {
        for (int at = row; parents[at] >= 0 && !left.get(at - from); at = parents[at]) {
          if (upper.get(parents[at])) {
            return true;
          } else if (!atAnyDepth) {
            break;
          }
          left.set(at - from);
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
