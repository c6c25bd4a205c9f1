package io.meshspan.store.segment;

import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;

/** A {@link SpanCursor} over the rows of a segment's blocks. */
final class RowCursor implements SpanCursor {
  private final Segment segment;
  private final SegmentTables tables;
  private final SeriesKey[] seriesKeys;
  private final AttributeReader[] attributes;
  private Block block;
  private long[] shapes = {};
  private int row;

  // Null until a row of the block needs them.
  private long[] starts;
  private BlockTraceReader traces;

  RowCursor(Segment segment, SegmentTables tables, List<String> keys) {
    this.segment = segment;
    this.tables = tables;
    this.seriesKeys = new SeriesKey[tables.shapes().size()];
    this.attributes =
        keys.stream().map(key -> new AttributeReader(key, tables)).toArray(AttributeReader[]::new);
  }

  void setBlock(Block newBlock) {
    block = newBlock;
    shapes = newBlock.numbers(Section.SHAPES);
    starts = null;
    traces = null;
    for (AttributeReader each : attributes) {
      each.setBlock(newBlock);
    }
  }

  /** Moves to a row of the block, never backwards. */
  void setRow(int next) {
    row = next;
  }

  @Override
  public SeriesKey series() {
    int shape = (int) shapes[row];
    SeriesKey known = seriesKeys[shape];
    if (known == null) {
      known = tables.shapes().get(shape).seriesKey();
      seriesKeys[shape] = known;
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
      traces = new BlockTraceReader(segment, block);
    }
    return traces.id(traces.traceOf(row));
  }

  @Override
  public Optional<AttributeValue> attribute(int key) {
    return attributes[key].at(row);
  }
}
