package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.model.Attribute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes the attributes of one block, in a column for each key and type. */
final class ColumnsWriter {
  private static final int MIN_CORRELATED = 96;

  /** Attributes that are set together have column numbers near each other. */
  private static final int NEAR = 8;

  private final SegmentTablesWriter tables;
  private final Deflation deflation;
  private final Map<Integer, LongList> numbers = new HashMap<>();
  private final Map<Integer, List<String>> texts = new HashMap<>();
  private final LongList textHashes = new LongList();

  ColumnsWriter(SegmentTablesWriter tables, Deflation deflation) {
    this.tables = tables;
    this.deflation = deflation;
  }

  /** Adds the attributes of a span, event or link to the columns of its shape. */
  void add(List<Attribute> attributes, int[] columns) {
    for (int i = 0; i < columns.length; i++) {
      Column.Type type = tables.column(columns[i]).type();
      if (type.isText()) {
        texts
            .computeIfAbsent(columns[i], any -> new ArrayList<>())
            .add(Column.text(attributes.get(i).value()));
      } else if (type != Column.Type.EMPTY) {
        numbers
            .computeIfAbsent(columns[i], any -> new LongList())
            .add(Column.number(attributes.get(i).value()));
      }
    }
  }

  /** The hashes of all strings in the last written columns. */
  LongList textHashes() {
    return textHashes;
  }

  /** Writes all columns and removes them. */
  void write(long[] shapes, SectionWriter to) {
    textHashes.clear();
    TreeMap<Integer, ByteWriter> written = new TreeMap<>();
    Map<Integer, long[]> strings = new HashMap<>();
    new TreeMap<>(texts)
        .forEach(
            (column, values) -> {
              ByteWriter out = new ByteWriter();
              StringColumn ofValues = StringColumn.write(values, tables, deflation, out);
              strings.put(column, ofValues.codes());
              addHashes(tables.column(column), ofValues.entries());
              written.put(column, out);
            });
    numbers.forEach((column, values) -> written.put(column, write(column, shapes, strings)));
    written.forEach((column, out) -> to.add(Section.FIRST_COLUMN + column, count(column), out));
    numbers.clear();
    texts.clear();
  }

  private int count(int column) {
    return texts.containsKey(column) ? texts.get(column).size() : numbers.get(column).size();
  }

  private void addHashes(Column column, List<String> distinct) {
    if (column.type() == Column.Type.TEXT) {
      distinct.forEach(text -> textHashes.add(StringFilter.hash(column.key(), text)));
    }
  }

  private ByteWriter write(int column, long[] shapes, Map<Integer, long[]> strings) {
    LongList values = numbers.get(column);
    ByteWriter plain = new ByteWriter();
    values.writeIntegers(deflation, plain);
    boolean isCheap = values.size() < MIN_CORRELATED || plain.size() * 4L < values.size();
    if (isCheap || !isOfSpans(column) || tables.column(column).type() != Column.Type.WHOLE) {
      return plain;
    }
    return differences(column, shapes, strings)
        .map(this::write)
        .filter(correlated -> correlated.size() < plain.size())
        .orElse(plain);
  }

  private boolean isOfSpans(int column) {
    return tables.column(column).place() == Place.SPAN;
  }

  private ByteWriter write(Differences differences) {
    ByteWriter out = new ByteWriter();
    out.int8(IntegerColumn.CORRELATED);
    out.varint(differences.strings);
    IntegerColumn.write(differences.values, differences.values.length, deflation, out);
    return out;
  }

  /**
   * The differences between a column and its prediction from a column of strings, and their
   * estimated size.
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Differences(int strings, long[] values, long bits) {}

  /** The smallest differences that any column of strings yields. */
  private Optional<Differences> differences(
      int column, long[] shapes, Map<Integer, long[]> strings) {
    long[] values = numbers.get(column).toArray();
    Differences least = null;
    for (int other = Math.max(0, column - NEAR); other <= column + NEAR; other++) {
      long[] others = strings.get(other);
      if (others == null || others.length != values.length || !isOfSpans(other)) {
        continue;
      }
      int[] resources = StringToNumberCorrelation.resources(shapes, column, values.length, tables);
      long[] differences = new StringToNumberCorrelation(others, resources).differences(values);
      long bits = IntegerColumn.magnitudeBits(differences, differences.length);
      if (least == null || bits < least.bits) {
        least = new Differences(other, differences, bits);
      }
    }
    return Optional.ofNullable(least);
  }
}
