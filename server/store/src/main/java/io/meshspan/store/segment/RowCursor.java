package io.meshspan.store.segment;

import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;

/** Moves over the rows of a segment's blocks. */
final class RowCursor implements SpanCursor {
  private final Segment segment;
  private final SegmentTables tables;
  private final SeriesKey[] makes;
  private final AttributeRows[] attributes;
  private Block block;
  private long[] shapes = {};
  private int row;

  // Null until a row of the block needs them.
  private long[] starts;
  private BlockTraces traces;

  RowCursor(Segment segment, SegmentTables tables, List<String> keys) {
    this.segment = segment;
    this.tables = tables;
    this.makes = new SeriesKey[tables.shapes().size()];
    this.attributes =
        keys.stream().map(key -> new AttributeRows(key, tables)).toArray(AttributeRows[]::new);
  }

  void enter(Block entered) {
    block = entered;
    shapes = entered.numbers(Section.SHAPES);
    starts = null;
    traces = null;
    for (AttributeRows each : attributes) {
      each.enter(entered);
    }
  }

  /** Moves to a row of the block, never backwards. */
  void goTo(int next) {
    row = next;
  }

  @Override
  public SeriesKey series() {
    int shape = (int) shapes[row];
    SeriesKey known = makes[shape];
    if (known == null) {
      known = tables.shapes().get(shape).seriesKey();
      makes[shape] = known;
    }
    return known;
  }

  @Override
  public long startEpochNanos() {
    if (starts == null) {
      starts = block.starts();
    }
    return starts[row];
  }

  @Override
  public long durationNanos() {
    return Math.max(0, block.numbers(Section.DURATIONS)[row]);
  }

  @Override
  public TraceId traceId() {
    if (traces == null) {
      traces = new BlockTraces(segment, block);
    }
    return traces.id(traces.traceOf(row));
  }

  @Override
  public Optional<AttributeValue> attribute(int key) {
    return attributes[key].at(row);
  }
}
