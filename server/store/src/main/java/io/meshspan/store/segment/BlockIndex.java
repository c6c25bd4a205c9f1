package io.meshspan.store.segment;

import io.meshspan.store.TimeRange;
import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The positions and bounds of a segment's blocks.
 *
 * @param tablesHeapBytes the estimated heap usage of the tables in bytes
 * @param entries in the order of the file
 */
record BlockIndex(long spans, SegmentLineage lineage, long tablesHeapBytes, List<Entry> entries) {
  BlockIndex {
    entries = List.copyOf(entries);
  }

  /**
   * One block.
   *
   * @param offset the offset of its first byte in the file
   * @param firstTrace the number of trace parts in all earlier blocks
   * @param filterOffset the offset of its Bloom filter in the filter section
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
    long newTraces = in.varint();
    int level = (int) in.varint();
    int replaced = in.count();
    List<Long> replaces = new ArrayList<>(replaced);
    for (int i = 0; i < replaced; i++) {
      replaces.add(in.varint());
    }
    long tablesHeapBytes = in.varint();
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
      long minStart = in.varint();
      long maxStart = minStart + in.varint();
      long maxDuration = in.varint();
      BlockBounds bounds =
          new BlockBounds(minStart, maxStart, maxDuration, in.varint(), in.int8() == 1);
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
        spans, new SegmentLineage(newTraces, level, replaces, revised), tablesHeapBytes, entries);
  }

  int parts() {
    return entries.isEmpty() ? 0 : last().firstTrace() + last().traces();
  }

  /** From the first to the last start of a span; empty without blocks. */
  Optional<TimeRange> starts() {
    long least = Long.MAX_VALUE;
    long most = 0;
    for (Entry entry : entries) {
      least = Math.min(least, entry.bounds().minStart());
      most = Math.max(most, entry.bounds().maxStart());
    }
    return entries.isEmpty() ? Optional.empty() : Optional.of(new TimeRange(least, most));
  }

  private Entry last() {
    return entries.get(entries.size() - 1);
  }

  /** Returns the number of the block that contains a trace part. */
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
