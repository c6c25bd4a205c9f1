package io.meshspan.store.segment;

import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiConsumer;

/** Decodes the traces of one block. Not thread-safe. */
final class BlockTraces {
  /** From this many requests on, decoding the whole block is cheaper. */
  private static final int MAKE_ALL_FROM = 8;

  private final Segment segment;
  private final Block block;
  private final int[] firstRows;
  private int requests;
  private List<List<Span>> made;

  BlockTraces(Segment segment, Block block) {
    this.segment = segment;
    this.block = block;
    this.firstRows = block.firstRows();
  }

  /** The index in the block of the trace with this row. */
  int traceOf(int row) {
    int at = Arrays.binarySearch(firstRows, row);
    // Every trace has rows, so any other row belongs to the trace before.
    return at >= 0 ? at : -at - 2;
  }

  int lastRowOf(int trace) {
    return firstRows[trace + 1] - 1;
  }

  TraceId id(int trace) {
    return segment.traceId(block.firstTrace() + trace);
  }

  long start(int trace) {
    return block.numbers(Section.TRACE_STARTS)[trace];
  }

  /** The spans of the trace with this index in the block. */
  List<Span> spans(int trace) {
    requests++;
    if (made == null && requests >= MAKE_ALL_FROM) {
      made = makeAll();
    }
    if (made != null) {
      return made.get(trace);
    }
    RowReader reader = new RowReader(block, segment::traceId);
    while (reader.row() < firstRows[trace]) {
      reader.skip();
    }
    return read(reader, trace);
  }

  /** Passes on the id and resource of each span of a trace. */
  void resources(int trace, BiConsumer<SpanId, Resource> to) {
    BitSet hidden = segment.hiddenRows(block);
    for (int row = firstRows[trace]; row < firstRows[trace + 1]; row++) {
      if (!hidden.get(row)) {
        SpanId id = new SpanId(block.numbers(Section.SPAN_IDS)[row]);
        to.accept(id, block.shape(row).resource());
      }
    }
  }

  List<Span> all() {
    List<Span> all = new ArrayList<>(block.rows());
    makeAll().forEach(all::addAll);
    return all;
  }

  List<List<Span>> makeAll() {
    RowReader reader = new RowReader(block, segment::traceId);
    List<List<Span>> all = new ArrayList<>(block.traces());
    for (int trace = 0; trace < block.traces(); trace++) {
      all.add(read(reader, trace));
    }
    return all;
  }

  private List<Span> read(RowReader reader, int trace) {
    TraceId id = id(trace);
    long[] starts = block.starts();
    List<Span> spans = new ArrayList<>(firstRows[trace + 1] - firstRows[trace]);
    while (reader.row() < firstRows[trace + 1]) {
      spans.add(reader.read(id, starts[reader.row()]));
    }
    return spans;
  }
}
