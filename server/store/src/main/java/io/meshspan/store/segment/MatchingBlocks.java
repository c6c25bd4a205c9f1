package io.meshspan.store.segment;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;

/**
 * Finds the blocks of a segment that have matching rows. If matches turn out to be rare, it skips
 * block ranges by their {@link ShapeCounts}, and decodes the shapes of the others on all cores. The
 * predicate runs only on the caller's thread. Not thread-safe.
 */
final class MatchingBlocks {
  /** Reading the counts costs about as much as reading this many blocks. */
  private static final int MISSES_IF_RARE = 4;

  private final Segment segment;
  private final SegmentTables tables;
  private final RowFilter filter;
  private final IntUnaryOperator order;
  private final Queue<Block> readAhead = new ArrayDeque<>();
  private int position;
  private int misses;
  private boolean needsShapes;

  /** For each block range, the number of spans whose shape may match; none if unknown. */
  private long[] candidates = {};

  record Match(Block block, BitSet rows) {}

  private MatchingBlocks(Segment segment, RowFilter filter, IntUnaryOperator order) {
    this.segment = segment;
    this.tables = segment.tables();
    this.filter = filter;
    this.order = order;
  }

  static MatchingBlocks oldestFirst(Segment segment, RowFilter filter) {
    return new MatchingBlocks(segment, filter, position -> position);
  }

  static MatchingBlocks newestFirst(Segment segment, RowFilter filter) {
    int last = segment.index().entries().size() - 1;
    return new MatchingBlocks(segment, filter, position -> last - position);
  }

  /** Whether blocks may be left. After an empty {@link #next}, this means that it was stopped. */
  boolean hasUnread() {
    return !readAhead.isEmpty() || position < segment.index().entries().size();
  }

  /** Returns empty at the end, or if {@code shouldContinue} returns false. */
  Optional<Match> next(BooleanSupplier shouldContinue) {
    while (hasUnread() && shouldContinue.getAsBoolean()) {
      if (readAhead.isEmpty()) {
        read(needsShapes ? Math.min(misses, BlockRange.MAX_BLOCKS) : 1);
        continue;
      }
      Block block = readAhead.remove();
      BitSet rows = filter.rows(block);
      if (!rows.isEmpty()) {
        return Optional.of(new Match(block, rows));
      }
      if (++misses == MISSES_IF_RARE) {
        Optional<BitSet> shapes = filter.possibleShapes();
        needsShapes = shapes.isPresent();
        candidates = shapes.flatMap(segment.shapeCounts()::sum).orElse(candidates);
      }
    }
    return Optional.empty();
  }

  private void read(int blocks) {
    List<Integer> numbers = new ArrayList<>();
    while (numbers.size() < blocks && position < segment.index().entries().size()) {
      int number = order.applyAsInt(position++);
      int range = number / BlockRange.MAX_BLOCKS;
      if ((range >= candidates.length || candidates[range] > 0) && filter.mayMatch(number)) {
        numbers.add(number);
      }
    }
    (needsShapes ? numbers.parallelStream() : numbers.stream())
        .map(this::open)
        .toList()
        .forEach(block -> block.ifPresent(readAhead::add));
  }

  private Optional<Block> open(int number) {
    Optional<Block> block = segment.block(number, tables);
    if (needsShapes) {
      block.ifPresent(each -> each.numbers(Section.SHAPES));
    }
    return block;
  }
}
