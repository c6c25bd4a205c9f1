package io.meshspan.store.segment;

import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TraceVisitor.Next;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Passes the matching spans of a segment to an observer. */
final class SpanScan {
  private SpanScan() {}

  static Next run(Segment segment, SpanProjection projection, SpanObserver observer) {
    if (!segment.starts().map(projection.range()::overlaps).orElse(false)) {
      return Next.CONTINUE;
    }
    SegmentTables tables = segment.tables();
    RowFilter filter =
        new RowFilter(
            segment,
            tables,
            projection.range(),
            projection.predicate(),
            CompiledPredicate.CompleteTraces.NONE);
    MatchingBlocks blocks = MatchingBlocks.oldestFirst(segment, filter);
    BooleanSupplier shouldContinue = () -> observer.onIdle() == Next.CONTINUE;
    Optional<MatchingBlocks.Match> match = blocks.next(shouldContinue);
    if (match.isPresent()) {
      RowCursor cursor = new RowCursor(segment, tables, projection.keys());
      for (; match.isPresent(); match = blocks.next(shouldContinue)) {
        if (run(match.get().block(), match.get().rows(), cursor, observer) == Next.STOP) {
          return Next.STOP;
        }
      }
    }
    return blocks.hasUnread() ? Next.STOP : Next.CONTINUE;
  }

  static Next run(Block block, BitSet rows, RowCursor cursor, SpanObserver observer) {
    cursor.setBlock(block);
    for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
      cursor.setRow(row);
      if (observer.accept(cursor) == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }
}
