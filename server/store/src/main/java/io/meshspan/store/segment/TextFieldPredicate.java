package io.meshspan.store.segment;

import io.meshspan.store.TextField;
import java.util.BitSet;

/** Finds the rows whose status message, trace state or event name equals a text. */
record TextFieldPredicate(TextField field, String text, SegmentTables tables)
    implements CompiledPredicate {
  @Override
  public BitSet rows(Block block) {
    return switch (field) {
      case STATUS_MESSAGE ->
          inSection(block, SpanShape.HAS_STATUS_MESSAGE, Section.STATUS_MESSAGES);
      case TRACE_STATE -> inSection(block, SpanShape.HAS_TRACE_STATE, Section.TRACE_STATES);
      case EVENT_NAME -> inEvents(block);
    };
  }

  private BitSet inSection(Block block, int trait, int section) {
    BitSet rows = new BitSet();
    int next = 0;
    for (int row = 0; row < block.rows(); row++) {
      if (block.shape(row).has(trait)) {
        rows.set(row, block.texts(section).value(next++).equals(text));
      }
    }
    return rows;
  }

  private BitSet inEvents(Block block) {
    BitSet rows = new BitSet();
    int nextCount = 0;
    int nextEvent = 0;
    for (int row = 0; row < block.rows(); row++) {
      if (block.shape(row).has(SpanShape.HAS_EVENTS)) {
        long[] shapes = block.numbers(Section.EVENT_SHAPES);
        for (long left = block.numbers(Section.EVENT_COUNTS)[nextCount++]; left > 0; left--) {
          if (tables.eventShapes().get((int) shapes[nextEvent++]).text().equals(text)) {
            rows.set(row);
          }
        }
      }
    }
    return rows;
  }
}
