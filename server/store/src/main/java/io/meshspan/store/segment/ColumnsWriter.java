package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes the attributes of one block, in a column for each key and type. */
final class ColumnsWriter {
  private static final int MIN_CORRELATED_VALUES = 96;

  /**
   * How many neighbouring columns are tried as predictors. Attributes that are set together have
   * close column numbers.
   */
  private static final int PREDICTOR_DISTANCE = 8;

  private final SegmentTablesWriter tables;
  private final DeflateCodec codec;
  private final Map<Integer, LongList> numbers = new HashMap<>();
  private final Map<Integer, List<String>> texts = new HashMap<>();
  private final LongList textHashes = new LongList();

  /** By column number, what adds a value to this block; null if it has none yet. */
  private Appender[] appenders = {};

  private interface Appender {
    void add(AttributeValue value);
  }

  ColumnsWriter(SegmentTablesWriter tables, DeflateCodec codec) {
    this.tables = tables;
    this.codec = codec;
  }

  /** Adds the attributes of a span, event or link to the columns of its shape. */
  void add(List<Attribute> attributes, int[] columns) {
    for (int i = 0; i < columns.length; i++) {
      int column = columns[i];
      if (column >= appenders.length) {
        appenders = Arrays.copyOf(appenders, 2 * column + 1);
      }
      if (appenders[column] == null) {
        appenders[column] = open(column);
      }
      appenders[column].add(attributes.get(i).value());
    }
  }

  private Appender open(int column) {
    Column.Type type = tables.column(column).type();
    if (type == Column.Type.EMPTY) {
      return value -> {};
    }
    if (type.isString()) {
      List<String> values = new ArrayList<>();
      texts.put(column, values);
      return value -> values.add(Column.text(value));
    }
    LongList values = new LongList();
    numbers.put(column, values);
    return value -> values.add(Column.number(value));
  }

  /** The hashes of all strings in the last written columns. */
  LongList textHashes() {
    return textHashes;
  }

  /** Writes all columns and resets this writer. */
  void write(long[] shapes, SectionWriter to) {
    textHashes.clear();
    TreeMap<Integer, ByteWriter> written = new TreeMap<>();
    Map<Integer, long[]> strings = new HashMap<>();
    new TreeMap<>(texts)
        .forEach(
            (column, values) -> {
              ByteWriter out = new ByteWriter();
              StringColumn encoded = StringColumn.write(values, tables, codec, out);
              strings.put(column, encoded.codes());
              addHashes(tables.column(column), encoded.entries());
              written.put(column, out);
            });
    numbers.forEach((column, values) -> written.put(column, write(column, shapes, strings)));
    written.forEach((column, out) -> to.add(Section.FIRST_COLUMN + column, count(column), out));
    numbers.clear();
    texts.clear();
    Arrays.fill(appenders, null);
  }

  private int count(int column) {
    return texts.containsKey(column) ? texts.get(column).size() : numbers.get(column).size();
  }

  private void addHashes(Column column, List<String> distinct) {
    if (column.type() == Column.Type.STRING) {
      distinct.forEach(text -> textHashes.add(StringBloomFilter.hash(column.key(), text)));
    }
  }

  private ByteWriter write(int column, long[] shapes, Map<Integer, long[]> strings) {
    LongList values = numbers.get(column);
    ByteWriter plain = new ByteWriter();
    values.writeIntegers(codec, plain);
    boolean isCheap = values.size() < MIN_CORRELATED_VALUES || plain.size() * 4L < values.size();
    if (isCheap || !isSpanColumn(column) || tables.column(column).type() != Column.Type.LONG) {
      return plain;
    }
    return differences(column, shapes, strings)
        .map(this::write)
        .filter(correlated -> correlated.size() < plain.size())
        .orElse(plain);
  }

  private boolean isSpanColumn(int column) {
    return tables.column(column).place() == Place.SPAN;
  }

  private ByteWriter write(Residuals differences) {
    ByteWriter out = new ByteWriter();
    out.int8(IntegerColumn.CORRELATED);
    out.varint(differences.strings);
    IntegerColumn.write(differences.values, differences.values.length, codec, out);
    return out;
  }

  /** The residuals of predicting a column from a string column, and their estimated size. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Residuals(int strings, long[] values, long bits) {}

  /** The smallest residuals that any nearby string column yields. */
  private Optional<Residuals> differences(int column, long[] shapes, Map<Integer, long[]> strings) {
    long[] values = numbers.get(column).toArray();
    Residuals best = null;
    int[] resources = null;
    for (int other = Math.max(0, column - PREDICTOR_DISTANCE);
        other <= column + PREDICTOR_DISTANCE;
        other++) {
      long[] others = strings.get(other);
      if (others == null || others.length != values.length || !isSpanColumn(other)) {
        continue;
      }
      if (resources == null) {
        resources = StringToNumberCorrelation.resources(shapes, column, values.length, tables);
      }
      long[] differences = new StringToNumberCorrelation(others, resources).differences(values);
      long bits = IntegerColumn.magnitudeBits(differences, differences.length);
      if (best == null || bits < best.bits) {
        best = new Residuals(other, differences, bits);
      }
    }
    return Optional.ofNullable(best);
  }
}
