package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.model.Attribute;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/** The columns of one block, decoded lazily. Not thread-safe. */
final class Block {
  /** In {@link #parentRows}: the span has no parent. */
  static final int NO_PARENT = -1;

  /** In {@link #parentRows}: the parent is in another part, or several rows have its id. */
  static final int FOREIGN_PARENT = -2;

  private static final long[] NO_NUMBERS = {};
  private static final int MAX_VALUES = 1 << 26;

  /** Limits a block's entry in {@link SegmentTables#shapesOfBlocks} to 4 KiB. */
  private static final int MAX_REMEMBERED_SHAPES = 1 << 15;

  private final BlockIndex.Entry entry;
  private final ByteBuffer bytes;
  private final SegmentTables tables;
  private final DeflateCodec codec;
  private final int rows;
  private final int traces;
  private final int[] ids;
  private final int[] counts;
  private final int[] offsets;

  // Decoded sections: the fixed ones by section id, and all of them by directory index.
  private final long[][] numbersById = new long[Section.FIRST_COLUMN][];
  private final long[][] numbers;
  private final StringColumn[] texts;
  private AttributeColumn[] attributes; // by column number

  private long[] starts;
  private int[] firstRows;
  private int[] parentRows;
  private int[] layouts;

  Block(BlockIndex.Entry entry, ByteBuffer bytes, SegmentTables tables, DeflateCodec codec) {
    this.entry = entry;
    this.bytes = bytes;
    this.tables = tables;
    this.codec = codec;
    ByteReader in = new ByteReader(bytes);
    this.rows = entry.rows();
    this.traces = entry.traces();
    require(in.varint() == rows && in.varint() == traces, "rows or traces");
    int sections = in.count();
    this.ids = new int[sections];
    this.counts = new int[sections];
    this.offsets = new int[sections + 1];
    this.numbers = new long[sections][];
    this.texts = new StringColumn[sections];
    for (int i = 0; i < sections; i++) {
      ids[i] = (int) in.varint();
      counts[i] = in.upTo(MAX_VALUES);
      offsets[i + 1] = offsets[i] + in.count();
    }
    for (int i = 0; i <= sections; i++) {
      offsets[i] += in.position();
    }
    checkCounts();
  }

  /**
   * Cross-checks the value counts. A constant column takes two bytes for any count, so its length
   * does not bound the allocation.
   */
  private void checkCounts() {
    long events = count(Section.EVENT_SHAPES);
    long links = count(Section.LINK_SHAPES);
    require(count(Section.SHAPES) == rows && count(Section.DURATIONS) == rows, "rows");
    require(count(Section.EVENT_TIMES) == events, "events");
    require(count(Section.LINK_TRACES) == links && count(Section.LINK_ROWS) == links, "links");
    // A row has three dropped counts.
    long maxValues = (rows + events + links) * Math.max(3, tables.widestShape());
    for (int i = 0; i < ids.length; i++) {
      require(
          counts[i] <= (BlockWriter.isRaw(ids[i]) ? bytes.limit() / Long.BYTES : maxValues),
          "values");
    }
  }

  private int count(int section) {
    int index = find(section);
    return index < 0 ? 0 : counts[index];
  }

  private ByteReader section(int index) {
    return new ByteReader(bytes.slice(offsets[index], offsets[index + 1] - offsets[index]));
  }

  /** The index of a section in the directory; negative if the block lacks it. */
  private int find(int section) {
    return Arrays.binarySearch(ids, section);
  }

  private static void require(boolean isValid, String what) {
    if (!isValid) {
      throw new IllegalArgumentException("a block has a wrong number of " + what);
    }
  }

  int rows() {
    return rows;
  }

  int traces() {
    return traces;
  }

  /** The number of trace parts in all earlier blocks. */
  int firstTrace() {
    return entry.firstTrace();
  }

  BlockBounds bounds() {
    return entry.bounds();
  }

  SegmentTables tables() {
    return tables;
  }

  boolean has(int section) {
    return find(section) >= 0;
  }

  /** The numbers of a section or column; none if the block lacks it. */
  long[] numbers(int section) {
    if (section >= Section.FIRST_COLUMN) {
      return decoded(section);
    }
    if (numbersById[section] == null) {
      numbersById[section] = decoded(section);
      if (section == Section.SHAPES && tables.shapes().size() <= MAX_REMEMBERED_SHAPES) {
        tables.shapesOfBlocks().computeIfAbsent(entry.number(), any -> distinctShapes());
      }
    }
    return numbersById[section];
  }

  private BitSet distinctShapes() {
    BitSet shapes = new BitSet(tables.shapes().size());
    for (long shape : numbersById[Section.SHAPES]) {
      shapes.set(Objects.checkIndex((int) shape, tables.shapes().size()));
    }
    return shapes;
  }

  private long[] decoded(int section) {
    int index = find(section);
    if (index < 0) {
      return NO_NUMBERS;
    }
    if (numbers[index] == null) {
      numbers[index] = read(section, index);
    }
    return numbers[index];
  }

  private long[] read(int section, int index) {
    ByteReader in = section(index);
    if (section >= Section.FIRST_COLUMN && bytes.get(offsets[index]) == IntegerColumn.CORRELATED) {
      return readCorrelated(section - Section.FIRST_COLUMN, counts[index], in);
    }
    if (!BlockWriter.isRaw(section)) {
      return IntegerColumn.read(in, counts[index], codec);
    }
    long[] raw = new long[counts[index]];
    in.view((long) raw.length * Long.BYTES).asLongBuffer().get(raw);
    return raw;
  }

  private long[] readCorrelated(int column, int count, ByteReader in) {
    in.int8();
    long[] strings = texts(Section.FIRST_COLUMN + (int) in.varint()).codes();
    long[] values = IntegerColumn.read(in, count, codec);
    int[] resources =
        StringToNumberCorrelation.resources(
            numbers(Section.SHAPES), column, strings.length, tables);
    new StringToNumberCorrelation(strings, resources).restore(values);
    return values;
  }

  /** The strings of a section or column. */
  StringColumn texts(int section) {
    int index = find(section);
    if (index < 0) {
      return new StringColumn(List.of(), NO_NUMBERS, NO_NUMBERS);
    }
    if (texts[index] == null) {
      texts[index] = StringColumn.read(section(index), counts[index], tables.strings(), codec);
    }
    return texts[index];
  }

  /** The value with this index in a column. Equal strings share one object. */
  Attribute attribute(int column, int index) {
    if (attributes == null) {
      attributes = new AttributeColumn[tables.columns().size()];
    }
    if (attributes[column] == null) {
      attributes[column] = new AttributeColumn(this, column);
    }
    return attributes[column].get(index);
  }

  /** The first row of each trace, followed by the number of rows. */
  int[] firstRows() {
    if (firstRows == null) {
      long[] sizes = numbers(Section.TRACE_ROWS);
      int[] first = new int[traces + 1];
      for (int i = 0; i < traces; i++) {
        require(sizes[i] > 0 && sizes[i] <= rows, "rows in a trace");
        first[i + 1] = first[i] + (int) sizes[i];
      }
      require(first[traces] == rows, "rows in its traces");
      firstRows = first;
    }
    return firstRows;
  }

  /** For each row, the number of its trace part in the segment. */
  int[] parts() {
    int[] first = firstRows();
    int[] parts = new int[rows];
    for (int trace = 0; trace < traces; trace++) {
      for (int row = first[trace]; row < first[trace + 1]; row++) {
        parts[row] = firstTrace() + trace;
      }
    }
    return parts;
  }

  /** The start of each row's span. */
  long[] starts() {
    if (starts == null) {
      long[] differences = numbers(Section.STARTS);
      long[] firsts = numbers(Section.TRACE_STARTS);
      long[] sizes = numbers(Section.TRACE_ROWS);
      long[] absolute = new long[rows];
      int row = 0;
      for (int trace = 0; trace < traces; trace++) {
        long start = firsts[trace];
        for (long left = sizes[trace]; left > 0; left--) {
          start += differences[row];
          absolute[row++] = start;
        }
      }
      starts = absolute;
    }
    return starts;
  }

  /** The row of each row's parent, {@link #NO_PARENT} or {@link #FOREIGN_PARENT}. */
  int[] parentRows() {
    if (parentRows == null) {
      long[] distances = numbers(Section.PARENTS);
      int[] parents = new int[rows];
      long[] shapes = numbers(Section.SHAPES);
      List<SpanShape> known = tables.shapes();
      int next = 0;
      for (int row = 0; row < rows; row++) {
        if (known.get((int) shapes[row]).has(SpanShape.HAS_PARENT)) {
          int distance = (int) distances[next++];
          parents[row] = distance == 0 ? FOREIGN_PARENT : Objects.checkIndex(row - distance, rows);
        } else {
          parents[row] = NO_PARENT;
        }
      }
      parentRows = parents;
    }
    return parentRows;
  }

  /** The {@link SpanShape#layout} of each row. */
  int[] layouts() {
    if (layouts == null) {
      long[] shapes = numbers(Section.SHAPES);
      int[] all = new int[rows];
      for (int row = 0; row < rows; row++) {
        all[row] = tables.layoutOfShape()[(int) shapes[row]];
      }
      layouts = all;
    }
    return layouts;
  }

  SpanShape shape(int row) {
    return tables.shapes().get((int) numbers(Section.SHAPES)[row]);
  }
}
