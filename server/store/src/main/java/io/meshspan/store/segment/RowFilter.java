package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import java.util.BitSet;
import java.util.Optional;

/** Finds the rows of a segment that start in a range and match a predicate. */
final class RowFilter {
  private final Segment segment;
  private final TimeRange range;
  private final CompiledPredicate predicate;
  private final SegmentTables tables;
  private final BitSet possibleShapes;
  private final CompiledPredicate inRange;

  RowFilter(
      Segment segment,
      SegmentTables tables,
      TimeRange range,
      SpanPredicate predicate,
      CompiledPredicate.CompleteTraces completeTraces) {
    this.segment = segment;
    this.range = range;
    CompiledPredicate compiled = CompiledPredicate.of(predicate, tables, completeTraces);
    int shapes = tables.shapes().size();
    // Conditions on shapes become one, which also shows whether any shape meets all of them.
    this.predicate =
        compiled
            .matchingShapes(shapes)
            .<CompiledPredicate>map(all -> new CompiledPredicate.ShapePredicate(all, shapes))
            .orElse(compiled);
    this.tables = tables;
    this.possibleShapes = this.predicate.possibleShapes(shapes);
    this.inRange = CompiledPredicate.of(new SpanPredicate.OnStart(range), tables, completeTraces);
  }

  /** Whether a block may have matching rows, without reading it. */
  boolean mayMatch(int block) {
    BitSet known = tables.shapesOfBlocks().get(block);
    return (known == null ? !possibleShapes.isEmpty() : known.intersects(possibleShapes))
        && segment.index().entries().get(block).bounds().overlaps(range)
        && predicate.mayMatch(segment.textFilter(block));
  }

  /** See {@link CompiledPredicate#matchingShapes}. */
  Optional<BitSet> matchingShapes() {
    return predicate.matchingShapes(tables.shapes().size());
  }

  /** The shapes that a matching row can have; empty if it can have any. */
  Optional<BitSet> possibleShapes() {
    return Optional.of(possibleShapes).filter(some -> some.cardinality() < tables.shapes().size());
  }

  BitSet rows(Block block) {
    BitSet rows = predicate.rows(block);
    if (!rows.isEmpty() && !block.bounds().isWithin(range)) {
      rows.and(inRange.rows(block));
    }
    rows.andNot(segment.hiddenRows(block));
    return rows;
  }
}
