package io.meshspan.store.segment;

import io.meshspan.store.TraceFilter;
import io.meshspan.store.model.TraceId;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Reads the traces of a segment that may match a filter, newest first. */
final class ReverseTraceScan implements Iterator<TracePart> {
  private final Segment segment;
  private final BooleanSupplier shouldContinue;
  private final MatchingBlocks blocks;
  private final BitSet omitted = new BitSet();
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
    RowFilter rows =
        new RowFilter(
            segment,
            segment.tables(),
            filter.range(),
            filter.predicate(),
            (block, trace) -> isComplete(segment, block, trace, isElsewhere));
    this.blocks = MatchingBlocks.newestFirst(segment, rows);
    List<Column> columns = segment.tables().columns();
    for (int i = 0; i < columns.size(); i++) {
      omitted.set(i, !filter.keys().test(columns.get(i).key()));
    }
  }

  private static boolean isComplete(
      Segment segment, Block block, int trace, Predicate<TraceId> isElsewhere) {
    TraceId id = segment.traceId(block.firstTrace() + trace);
    boolean mayContinueHere = trace == 0 || trace == block.traces() - 1;
    return !(mayContinueHere && segment.partsOf(id) > 1) && !isElsewhere.test(id);
  }

  @Override
  public boolean hasNext() {
    if (nextTrace < 0) {
      blocks.next(shouldContinue).ifPresent(match -> open(match.block(), match.rows()));
    }
    return nextTrace >= 0;
  }

  private void open(Block block, BitSet rows) {
    traces = new BlockTraceReader(segment, block, omitted);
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
