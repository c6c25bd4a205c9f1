package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;

/**
 * The positions and bounds of a segment's blocks.
 *
 * @param tablesWeight the estimated heap usage of the tables in bytes
 * @param entries in the order of the file
 */
record BlockIndex(long spans, SegmentHistory history, long tablesWeight, List<Entry> entries) {
  BlockIndex {
    entries = List.copyOf(entries);
  }

  /**
   * One block.
   *
   * @param offset of its first byte in the file
   * @param firstTrace the number of traces in the blocks before it
   * @param filterOffset of its filter in the filter section
   */
  record Entry(
      int number,
      int offset,
      int length,
      int checksum,
      int rows,
      int firstTrace,
      int traces,
      BlockBounds bounds,
      int filterOffset,
      int filterLength) {}

  static BlockIndex read(ByteReader in) {
    long spans = in.varint();
    long tracesBegun = in.varint();
    int level = (int) in.varint();
    int replaced = in.count();
    List<Long> replaces = new ArrayList<>(replaced);
    for (int i = 0; i < replaced; i++) {
      replaces.add(in.varint());
    }
    long tablesWeight = in.varint();
    int blocks = in.count();
    List<Entry> entries = new ArrayList<>(blocks);
    int offset = SegmentFormat.HEADER_BYTES;
    int firstTrace = 0;
    int filterOffset = 0;
    for (int i = 0; i < blocks; i++) {
      int length = Math.toIntExact(in.varint());
      int checksum = in.int32();
      int rows = in.upTo(SegmentWriter.ROWS_PER_BLOCK);
      int traces = in.upTo(rows);
      long leastStart = in.varint();
      long mostStart = leastStart + in.varint();
      long mostDuration = in.varint();
      BlockBounds bounds =
          new BlockBounds(leastStart, mostStart, mostDuration, in.varint(), in.int8() == 1);
      int filterLength = Math.toIntExact(in.varint());
      entries.add(
          new Entry(
              i,
              offset,
              length,
              checksum,
              rows,
              firstTrace,
              traces,
              bounds,
              filterOffset,
              filterLength));
      filterOffset = Math.addExact(filterOffset, filterLength);
      offset = Math.addExact(offset, length);
      firstTrace += traces;
    }
    List<TraceId> revised = new ArrayList<>();
    while (!in.atEnd()) {
      revised.add(new TraceId(in.int64(), in.int64()));
    }
    return new BlockIndex(
        spans, new SegmentHistory(tracesBegun, level, replaces, revised), tablesWeight, entries);
  }

  int parts() {
    return entries.isEmpty() ? 0 : last().firstTrace() + last().traces();
  }

  private Entry last() {
    return entries.get(entries.size() - 1);
  }

  /** The block with this part of a trace. */
  int blockOf(int part) {
    int from = 0;
    int to = entries.size() - 1;
    while (from < to) {
      int middle = (from + to + 1) >>> 1;
      if (entries.get(middle).firstTrace() <= part) {
        from = middle;
      } else {
        to = middle - 1;
      }
    }
    return from;
  }
}
