package io.meshspan.store.segment;

import io.meshspan.store.TraceFilter;
import io.meshspan.store.model.TraceId;
import java.util.BitSet;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Reads the traces of a segment that may match a filter, newest first. */
final class ReverseTraceScan implements Iterator<TracePart> {
  private final Segment segment;
  private final BooleanSupplier shouldContinue;
  private final SegmentTables tables;
  private final RowFilter filter;
  private int nextBlock;
  private BlockTraceReader traces;
  private BitSet matching = new BitSet();
  private int nextTrace = -1;

  ReverseTraceScan(
      Segment segment,
      TraceFilter filter,
      Predicate<TraceId> isElsewhere,
      BooleanSupplier shouldContinue) {
    this.segment = segment;
    this.shouldContinue = shouldContinue;
    this.tables = segment.tables();
    this.filter =
        new RowFilter(
            segment,
            tables,
            filter.range(),
            filter.predicate(),
            (block, trace) -> isComplete(segment, block, trace, isElsewhere));
    this.nextBlock = segment.index().entries().size() - 1;
  }

  private static boolean isComplete(
      Segment segment, Block block, int trace, Predicate<TraceId> isElsewhere) {
    TraceId id = segment.traceId(block.firstTrace() + trace);
    boolean mayContinueHere = trace == 0 || trace == block.traces() - 1;
    return !(mayContinueHere && segment.partsOf(id) > 1) && !isElsewhere.test(id);
  }

  @Override
  public boolean hasNext() {
    while (nextTrace < 0 && nextBlock >= 0 && shouldContinue.getAsBoolean()) {
      int block = nextBlock--;
      if (filter.mayMatch(block)) {
        segment.block(block, tables).ifPresent(this::open);
      }
    }
    return nextTrace >= 0;
  }

  private void open(Block block) {
    BitSet rows = filter.rows(block);
    traces = new BlockTraceReader(segment, block);
    matching = new BitSet(block.traces());
    for (int row = rows.nextSetBit(0); row >= 0; ) {
      int trace = traces.traceOf(row);
      matching.set(trace);
      row = rows.nextSetBit(traces.lastRowOf(trace) + 1);
    }
    nextTrace = matching.length() - 1;
  }

  @Override
  public TracePart next() {
    if (!hasNext()) {
      throw new NoSuchElementException("no trace is left");
    }
    BlockTraceReader of = traces;
    int trace = nextTrace;
    nextTrace = matching.previousSetBit(trace - 1);
    return new TracePart(of.id(trace), of.start(trace), () -> of.spans(trace));
  }
}
