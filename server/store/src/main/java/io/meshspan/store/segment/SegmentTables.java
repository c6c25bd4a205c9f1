package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.NestedValue;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The dictionaries that all blocks of a segment share: strings, columns and shapes. {@link
 * SegmentTablesWriter} writes them.
 *
 * @param layouts the distinct lists of columns that the shapes have
 * @param eventShapes the shapes of events and links
 * @param widestShape the maximum number of attributes of a span, event or link
 * @param resourceOfShape each shape's resource number; its object would be a cache miss in a scan
 * @param layoutOfShape each shape's layout, for the same reason
 * @param shapesOfBlocks the shapes that occur in each block whose shapes were decoded before. Scans
 *     skip blocks by them; readers must not change a set.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record SegmentTables(
    List<String> strings,
    List<Column> columns,
    List<Resource> resources,
    List<Scope> scopes,
    List<SpanShape> shapes,
    List<List<Integer>> layouts,
    List<EventShape> eventShapes,
    int widestShape,
    int[] resourceOfShape,
    int[] layoutOfShape,
    Map<Integer, BitSet> shapesOfBlocks)
    implements StringToNumberCorrelation.Shapes {

  static SegmentTables read(ByteBuffer section, long heapBytes, DeflateCodec codec) {
    ByteReader in = new ByteReader(section);
    List<String> table = texts(in, heapBytes, codec);
    int columnCount = in.count();
    int[][] columnCodes = new int[columnCount][];
    Arrays.setAll(
        columnCodes, any -> new int[] {(int) in.varint(), (int) in.varint(), (int) in.varint()});
    List<Resource> resources = new ArrayList<>();
    for (String each : texts(in, heapBytes, codec)) {
      resources.add(new Resource(parseMap(each).entries()));
    }
    List<Scope> scopes = new ArrayList<>();
    List<String> scopeTexts = texts(in, heapBytes, codec);
    for (int i = 0; i < scopeTexts.size(); i += 3) {
      scopes.add(
          new Scope(
              scopeTexts.get(i), scopeTexts.get(i + 1), parseMap(scopeTexts.get(i + 2)).entries()));
    }
    int rawLength = Math.toIntExact(in.varint());
    ByteBuffer deflated = in.view(in.varint());
    ByteReader shapeBytes = new ByteReader(ByteBuffer.wrap(codec.inflate(deflated, rawLength)));
    List<String> strings = in.atEnd() ? table : withNames(table, in, codec);
    List<Column> columns = new ArrayList<>();
    for (int[] codes : columnCodes) {
      columns.add(
          new Column(
              EnumCodes.PLACES.get(codes[0]),
              strings.get(codes[1]),
              EnumCodes.TYPES.get(codes[2])));
    }
    List<SpanShape> shapes = new ArrayList<>();
    // Layouts are deduplicated: even 100,000 shapes have only a few.
    Map<List<Integer>, Integer> layoutNumbers = new HashMap<>();
    List<List<Integer>> layouts = new ArrayList<>();
    for (int[] numbers : shapes(shapeBytes)) {
      List<Integer> shapeColumns = columns(numbers, 7, columnCount);
      int layout = layoutNumbers.computeIfAbsent(shapeColumns, any -> layouts.size());
      if (layout == layouts.size()) {
        layouts.add(List.copyOf(shapeColumns));
      }
      shapes.add(
          new SpanShape(
              strings.get(numbers[0]),
              EnumCodes.KINDS.get(numbers[1]),
              EnumCodes.STATUSES.get(numbers[2]),
              resources.get(numbers[3]),
              numbers[3],
              scopes.get(numbers[4]),
              numbers[5],
              numbers[6],
              layout,
              layouts.get(layout)));
    }
    List<EventShape> eventShapes = new ArrayList<>();
    for (int[] numbers : shapes(shapeBytes)) {
      eventShapes.add(
          new EventShape(strings.get(numbers[0]), numbers[1], columns(numbers, 2, columnCount)));
    }
    int widest = 0;
    for (SpanShape shape : shapes) {
      widest = Math.max(widest, shape.columns().size());
    }
    for (EventShape shape : eventShapes) {
      widest = Math.max(widest, shape.columns().size());
    }
    return new SegmentTables(
        strings,
        columns,
        resources,
        scopes,
        shapes,
        layouts,
        eventShapes,
        widest,
        shapes.stream().mapToInt(SpanShape::resourceNumber).toArray(),
        shapes.stream().mapToInt(SpanShape::layout).toArray(),
        new ConcurrentHashMap<>());
  }

  @Override
  public int occurrences(int shape, int column) {
    return Collections.frequency(shapes.get(shape).columns(), column);
  }

  @Override
  public int resourceOf(int shape) {
    return resourceOfShape[shape];
  }

  // Bounds the count by the recorded heap usage, since a string may compress to less than a byte. A
  // dictionary entry counts at least 64 bytes and has up to three strings.
  private static List<String> texts(ByteReader in, long heapBytes, DeflateCodec codec) {
    return StringTable.readLazily(in, in.upTo(heapBytes / 16), codec);
  }

  /** Takes names and keys from their copy. Most queries need these, and few of the values. */
  private static List<String> withNames(List<String> table, ByteReader in, DeflateCodec codec) {
    long[] numbers = IntegerColumn.read(in, in.upTo(table.size()), codec);
    List<String> names = StringTable.read(in, numbers.length, codec);
    return new LazyList<>(
        table.size(),
        StringTable::isShort,
        number -> {
          int index = Arrays.binarySearch(numbers, number);
          return index < 0 ? table.get(number) : names.get(index);
        });
  }

  static AttributeValue.MapValue parseMap(String text) {
    if (NestedValue.read(text) instanceof AttributeValue.MapValue parseMap) {
      return parseMap;
    }
    throw new IllegalArgumentException("attributes are not a map");
  }

  private static List<int[]> shapes(ByteReader in) {
    int count = in.count();
    List<int[]> all = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int[] numbers = new int[in.count()];
      for (int j = 0; j < numbers.length; j++) {
        numbers[j] = (int) in.zigzag();
      }
      all.add(numbers);
    }
    return all;
  }

  private static List<Integer> columns(int[] numbers, int from, int columnCount) {
    List<Integer> columns = new ArrayList<>();
    for (int i = from; i < numbers.length; i++) {
      columns.add(Objects.checkIndex(numbers[i], columnCount));
    }
    return columns;
  }
}
