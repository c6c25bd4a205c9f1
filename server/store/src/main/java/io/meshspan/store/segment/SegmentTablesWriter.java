package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.bytes.NestedValue;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanHeapUsage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds and encodes the dictionaries of a new segment; see {@link SegmentTables}. */
final class SegmentTablesWriter implements StringToNumberCorrelation.Shapes {
  /** An attribute value that occurs in this many blocks moves to the shared string table. */
  private static final int MIN_BLOCKS_TO_SHARE = 3;

  /** The table is written and read in one piece, so it must stay near the size of a block. */
  private static final long MAX_SHARED_HEAP_BYTES = 2 * SegmentWriter.MAX_BLOCK_HEAP_BYTES;

  /** Smaller tables inflate within about a millisecond, and need no copy of their names. */
  private static final long MIN_CHARACTERS_TO_COPY_NAMES = 256 << 10;

  /** The names are copied only if the table is at least this many times as large. */
  private static final int MIN_TABLE_TO_NAMES_RATIO = 16;

  private static final int CANDIDATE_BITS = 16;
  private static final int MAX_CANDIDATE_CHARACTERS = 1 << 22;

  private final Dictionary<String> strings = new Dictionary<>(String::length);

  /** The strings that are not only values: keys, and names of spans, events and services. */
  private final BitSet names = new BitSet();

  // Most values never recur, so only their hashes are kept. A collision costs only bytes.
  private final int[] candidateHashes = new int[1 << CANDIDATE_BITS];
  private final byte[] blockCounts = new byte[1 << CANDIDATE_BITS];
  private long candidateCharacters;
  private final Dictionary<Column> columns = new Dictionary<>(column -> 0);
  private final Dictionary<Resource> resources =
      new Dictionary<>(resource -> SpanHeapUsage.of(resource.attributes()));
  private final Dictionary<Scope> scopes =
      new Dictionary<>(scope -> SpanHeapUsage.of(scope.attributes()) + scope.name().length());
  private final Dictionary<IntArrayKey> shapes = new Dictionary<>(IntArrayKey::heapBytes);
  private final Dictionary<IntArrayKey> eventShapes = new Dictionary<>(IntArrayKey::heapBytes);

  // Most keys have only one column.
  private final Map<String, Integer> lastColumns = new HashMap<>();

  /** The estimated heap usage of the tables in bytes. */
  long heapBytes() {
    return strings.heapBytes()
        + columns.heapBytes()
        + resources.heapBytes()
        + scopes.heapBytes()
        + shapes.heapBytes()
        + eventShapes.heapBytes();
  }

  /** Returns the index of a name or key in the shared string table. */
  int string(String text) {
    int number = strings.number(text);
    names.set(number);
    return number;
  }

  /** Returns the value's index in the shared string table plus one, or 0 if it is stored inline. */
  int sharedValue(String text) {
    if (strings.has(text)) {
      return strings.number(text) + 1;
    }
    if (strings.heapBytes() > MAX_SHARED_HEAP_BYTES) {
      return 0;
    }
    if (candidateCharacters > MAX_CANDIDATE_CHARACTERS) {
      Arrays.fill(blockCounts, (byte) 0);
      candidateCharacters = 0;
    }
    int slot = (text.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - CANDIDATE_BITS);
    int blocks = candidateHashes[slot] == text.hashCode() ? blockCounts[slot] + 1 : 1;
    candidateHashes[slot] = text.hashCode();
    blockCounts[slot] = (byte) (blocks % MIN_BLOCKS_TO_SHARE);
    candidateCharacters += blocks == 1 ? text.length() : 0;
    return blocks < MIN_BLOCKS_TO_SHARE ? 0 : strings.number(text) + 1;
  }

  Column column(int number) {
    return columns.get(number);
  }

  int shape(Span span) {
    List<Attribute> attributes = span.attributes();
    int[] numbers = new int[7 + attributes.size()];
    numbers[0] = string(span.name());
    numbers[1] = EnumCodes.KINDS.indexOf(span.kind());
    numbers[2] = EnumCodes.STATUSES.indexOf(span.status().code());
    numbers[3] = resources.numberOfShared(span.resource());
    numbers[4] = scopes.numberOfShared(span.scope());
    numbers[5] = span.flags();
    numbers[6] = traits(span);
    columns(Place.SPAN, attributes, numbers, 7);
    return shapes.number(new IntArrayKey(numbers));
  }

  private static int traits(Span span) {
    return (span.parent().isPresent() ? SpanShape.HAS_PARENT : 0)
        | (span.status().message().isEmpty() ? 0 : SpanShape.HAS_STATUS_MESSAGE)
        | (span.traceState().isEmpty() ? 0 : SpanShape.HAS_TRACE_STATE)
        | (span.dropped().equals(Dropped.NOTHING) ? 0 : SpanShape.HAS_DROPPED)
        | (span.events().isEmpty() ? 0 : SpanShape.HAS_EVENTS)
        | (span.links().isEmpty() ? 0 : SpanShape.HAS_LINKS)
        | (SpanFragment.isMerged(span) ? SpanShape.HAS_FINGERPRINTS : 0)
        | SpanFragment.codeOf(span) << SpanShape.FRAGMENT_SHIFT;
  }

  int shape(Event event) {
    return eventShape(event.name(), event.droppedAttributes(), Place.EVENT, event.attributes());
  }

  int shape(Link link) {
    return eventShape(link.traceState(), link.droppedAttributes(), Place.LINK, link.attributes());
  }

  private int eventShape(String text, int dropped, Place place, List<Attribute> attributes) {
    int[] numbers = new int[2 + attributes.size()];
    numbers[0] = string(text);
    numbers[1] = dropped;
    columns(place, attributes, numbers, 2);
    return eventShapes.number(new IntArrayKey(numbers));
  }

  private void columns(Place place, List<Attribute> attributes, int[] into, int from) {
    for (int i = 0; i < attributes.size(); i++) {
      into[from + i] = columnOf(place, attributes.get(i));
    }
  }

  private int columnOf(Place place, Attribute attribute) {
    Integer last = lastColumns.get(attribute.key());
    if (last != null) {
      Column column = columns.get(last);
      if (column.place() == place && column.type() == Column.Type.of(attribute.value())) {
        return last;
      }
    }
    int number = columns.number(Column.of(place, attribute));
    lastColumns.put(attribute.key(), number);
    return number;
  }

  int[] columnsOfShape(int shape) {
    return shapes.get(shape).from(7);
  }

  @Override
  public int occurrences(int shape, int column) {
    int[] numbers = shapes.get(shape).numbers;
    int times = 0;
    for (int i = 7; i < numbers.length; i++) {
      times += numbers[i] == column ? 1 : 0;
    }
    return times;
  }

  @Override
  public int resourceOf(int shape) {
    return shapes.get(shape).numbers[3];
  }

  /** The columns of an event's or link's shape. */
  int[] columnsOfEventShape(int shape) {
    return eventShapes.get(shape).from(2);
  }

  byte[] write(DeflateCodec codec) {
    columns.inOrder().forEach(column -> string(column.key()));
    ByteWriter out = new ByteWriter();
    out.varint(strings.inOrder().size());
    StringTable.write(strings.inOrder(), codec, out);
    out.varint(columns.inOrder().size());
    for (Column column : columns.inOrder()) {
      out.varint(EnumCodes.PLACES.indexOf(column.place()));
      out.varint(string(column.key()));
      out.varint(EnumCodes.TYPES.indexOf(column.type()));
    }
    ByteWriter shapeBytes = new ByteWriter();
    List<String> resourceTexts = new ArrayList<>();
    for (Resource resource : resources.inOrder()) {
      resourceTexts.add(encodeMap(resource.attributes()));
    }
    List<String> scopeTexts = new ArrayList<>();
    for (Scope scope : scopes.inOrder()) {
      scopeTexts.add(scope.name());
      scopeTexts.add(scope.version());
      scopeTexts.add(encodeMap(scope.attributes()));
    }
    out.varint(resourceTexts.size());
    StringTable.write(resourceTexts, codec, out);
    out.varint(scopeTexts.size());
    StringTable.write(scopeTexts, codec, out);
    shapes(shapes.inOrder(), shapeBytes);
    shapes(eventShapes.inOrder(), shapeBytes);
    byte[] raw = shapeBytes.toBytes();
    byte[] deflated = codec.deflate(raw);
    out.varint(raw.length);
    out.varint(deflated.length);
    out.raw(deflated, 0, deflated.length);
    copyNames(codec, out);
    return out.toBytes();
  }

  /** Lets a query that needs no values, such as that of an overview, leave them deflated. */
  private void copyNames(DeflateCodec codec, ByteWriter out) {
    List<String> texts = names.stream().mapToObj(strings::get).toList();
    long least = MIN_TABLE_TO_NAMES_RATIO * characters(texts);
    if (characters(strings.inOrder()) >= Math.max(least, MIN_CHARACTERS_TO_COPY_NAMES)) {
      out.varint(texts.size());
      IntegerColumn.write(names.stream().asLongStream().toArray(), texts.size(), codec, out);
      StringTable.write(texts, codec, out);
    }
  }

  private static long characters(List<String> texts) {
    return texts.stream().mapToLong(String::length).sum();
  }

  private static String encodeMap(List<Attribute> attributes) {
    return NestedValue.write(new AttributeValue.MapValue(attributes));
  }

  private static void shapes(List<IntArrayKey> all, ByteWriter out) {
    out.varint(all.size());
    for (IntArrayKey each : all) {
      out.varint(each.numbers.length);
      for (int number : each.numbers) {
        out.zigzag(number);
      }
    }
  }

  /** An array that compares by content. */
  private static final class IntArrayKey {
    private final int[] numbers;
    private final int hash;

    IntArrayKey(int[] numbers) {
      this.numbers = numbers;
      // With the factor of Arrays.hashCode, many arrays of small numbers collide.
      int mixed = 0;
      for (int number : numbers) {
        mixed = (mixed + number) * 0x9E3779B9;
      }
      this.hash = mixed;
    }

    long heapBytes() {
      return 20L * numbers.length;
    }

    int[] from(int index) {
      return Arrays.copyOfRange(numbers, index, numbers.length);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof IntArrayKey same && Arrays.equals(numbers, same.numbers);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
