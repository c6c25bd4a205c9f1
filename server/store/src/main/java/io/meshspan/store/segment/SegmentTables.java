package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.NestedValue;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What the spans of a segment share; {@link SegmentTablesWriter} writes it.
 *
 * @param layouts the distinct lists of columns that the shapes have
 * @param partShapes of events and links
 * @param widestShape the most attributes of a span, event or link
 */
record SegmentTables(
    List<String> strings,
    List<Column> columns,
    List<SpanShape> shapes,
    List<List<Integer>> layouts,
    List<EventShape> partShapes,
    int widestShape)
    implements StringToNumberCorrelation.Shapes {

  static SegmentTables read(ByteBuffer section, long weight, Deflation deflation) {
    ByteReader in = new ByteReader(section);
    List<String> strings = texts(in, weight, deflation);
    List<Column> columns = new ArrayList<>();
    int columnCount = in.count();
    for (int i = 0; i < columnCount; i++) {
      columns.add(
          new Column(
              EnumCodes.PLACES.get((int) in.varint()),
              strings.get((int) in.varint()),
              EnumCodes.TYPES.get((int) in.varint())));
    }
    List<Resource> resources = new ArrayList<>();
    for (String each : texts(in, weight, deflation)) {
      resources.add(new Resource(group(each).entries()));
    }
    List<Scope> scopes = new ArrayList<>();
    List<String> scopeTexts = texts(in, weight, deflation);
    for (int i = 0; i < scopeTexts.size(); i += 3) {
      scopes.add(
          new Scope(
              scopeTexts.get(i), scopeTexts.get(i + 1), group(scopeTexts.get(i + 2)).entries()));
    }
    int rawLength = Math.toIntExact(in.varint());
    ByteBuffer deflated = in.view(in.varint());
    ByteReader described = new ByteReader(ByteBuffer.wrap(deflation.inflate(deflated, rawLength)));
    List<SpanShape> shapes = new ArrayList<>();
    // 100,000 operations have a handful of layouts.
    Map<List<Integer>, Integer> layoutNumbers = new HashMap<>();
    List<List<Integer>> layouts = new ArrayList<>();
    for (int[] numbers : shapes(described)) {
      List<Integer> ofShape = columns(numbers, 7, columnCount);
      int layout = layoutNumbers.computeIfAbsent(ofShape, any -> layouts.size());
      if (layout == layouts.size()) {
        layouts.add(List.copyOf(ofShape));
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
    List<EventShape> partShapes = new ArrayList<>();
    for (int[] numbers : shapes(described)) {
      partShapes.add(
          new EventShape(strings.get(numbers[0]), numbers[1], columns(numbers, 2, columnCount)));
    }
    int widest = 0;
    for (SpanShape shape : shapes) {
      widest = Math.max(widest, shape.columns().size());
    }
    for (EventShape shape : partShapes) {
      widest = Math.max(widest, shape.columns().size());
    }
    return new SegmentTables(strings, columns, shapes, layouts, partShapes, widest);
  }

  @Override
  public int occurrences(int shape, int column) {
    return Collections.frequency(shapes.get(shape).columns(), column);
  }

  @Override
  public int resourceOf(int shape) {
    return shapes.get(shape).resourceNumber();
  }

  // A string may take less than a byte. But an entry weighs at least 64, and has up to three.
  private static List<String> texts(ByteReader in, long weight, Deflation deflation) {
    return StringTable.read(in, in.upTo(weight / 16), deflation);
  }

  private static AttributeValue.MapValue group(String text) {
    if (NestedValue.read(text) instanceof AttributeValue.MapValue group) {
      return group;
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
