package io.meshspan.store.segment;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Decodes the traces of one block. Not thread-safe. */
final class BlockTraceReader {
  /** A backward seek skips fewer rows than this. */
  private static final int ROWS_PER_CHECKPOINT = 64;

  private final Segment segment;
  private final Block block;
  private final BitSet omitted;
  private final int[] firstRows;
  private final List<RowReader> checkpoints = new ArrayList<>();
  private RowReader reader;

  BlockTraceReader(Segment segment, Block block) {
    this(segment, block, new BitSet());
  }

  /** Creates a reader that leaves out the span attributes of the {@code omitted} columns. */
  BlockTraceReader(Segment segment, Block block, BitSet omitted) {
    this.omitted = omitted;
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
    int row = firstRows[trace];
    if (reader == null) {
      reader = new RowReader(block, segment::traceId, omitted);
    } else if (reader.row() > row || row - reader.row() > ROWS_PER_CHECKPOINT) {
      reader = checkpoint(row / ROWS_PER_CHECKPOINT).copy();
    }
    return read(skipTo(reader, row), trace);
  }

  private RowReader checkpoint(int number) {
    for (int next = checkpoints.size(); next <= number; next++) {
      RowReader from =
          next == 0
              ? new RowReader(block, segment::traceId, omitted)
              : checkpoints.get(next - 1).copy();
      checkpoints.add(skipTo(from, next * ROWS_PER_CHECKPOINT));
    }
    return checkpoints.get(number);
  }

  private static RowReader skipTo(RowReader reader, int row) {
    while (reader.row() < row) {
      reader.skip();
    }
    return reader;
  }

  /** Passes the id and shape of each visible span of a trace to a consumer. */
  void shapes(int trace, BiConsumer<SpanId, SpanShape> to) {
    BitSet hidden = segment.hiddenRows(block);
    for (int row = firstRows[trace]; row < firstRows[trace + 1]; row++) {
      if (!hidden.get(row)) {
        SpanId id = new SpanId(block.numbers(Section.SPAN_IDS)[row]);
        to.accept(id, block.shape(row));
      }
    }
  }

  List<Span> all() {
    List<Span> all = new ArrayList<>(block.rows());
    decodeAll().forEach(all::addAll);
    return all;
  }

  List<List<Span>> decodeAll() {
    List<List<Span>> all = new ArrayList<>(block.traces());
    inOrder().forEachRemaining(all::add);
    return all;
  }

  /** Returns an iterator that decodes the traces lazily. */
  Iterator<List<Span>> inOrder() {
    RowReader reader = new RowReader(block, segment::traceId, omitted);
    return IntStream.range(0, block.traces()).mapToObj(trace -> read(reader, trace)).iterator();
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
