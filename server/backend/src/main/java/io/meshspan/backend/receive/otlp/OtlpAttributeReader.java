package io.meshspan.backend.receive.otlp;

import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.BYTES;
import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.FIXED64;
import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.VARINT;

import com.google.protobuf.InvalidProtocolBufferException;
import io.meshspan.backend.receive.protobuf.ProtobufWireReader;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.AttributeValue.ArrayValue;
import io.meshspan.store.model.AttributeValue.EmptyValue;
import io.meshspan.store.model.AttributeValue.MapValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads attributes. They are pushed on a stack, from which each message pops its own. Not
 * thread-safe.
 */
final class OtlpAttributeReader {
  private static final int MAX_DEPTH = 32;

  /**
   * Limits the elements copied to merge a list that is split across several fields. No exporter
   * does this, but a crafted message could occupy a thread for days.
   */
  private static final int MAX_COPIED = 1 << 20;

  private static final AttributeValue EMPTY = new EmptyValue();
  private static final AttributeValue.BoolValue TRUE = new AttributeValue.BoolValue(true);
  private static final AttributeValue.BoolValue FALSE = new AttributeValue.BoolValue(false);

  private final ProtobufWireReader in;
  private final OtlpInternTables tables;
  private final InternTable.Decoder<Attribute> attributeDecoder = this::decodeAttribute;
  private final InternTable.Decoder<String> textDecoder;
  private Attribute[] stack = new Attribute[64];
  private int size;
  private boolean tooDeep;
  private int copied;

  OtlpAttributeReader(ProtobufWireReader in, OtlpInternTables tables) {
    this.in = in;
    this.tables = tables;
    this.textDecoder = in::text;
  }

  /** Whether a value has exceeded the nesting limit since the last call. */
  boolean takeTooDeep() {
    boolean result = tooDeep;
    tooDeep = false;
    return result;
  }

  /** Reads a string that most messages repeat, such as a key or a span name. */
  String name() throws IOException {
    return interned(tables.names, in.length());
  }

  String text() throws IOException {
    int length = in.length();
    return interned(
        length <= OtlpInternTables.SHORT_TEXT_BYTES ? tables.texts : tables.longTexts, length);
  }

  private String interned(InternTable<String> table, int length) throws IOException {
    int from = in.position();
    in.seek(from + length);
    return length == 0 ? "" : table.get(in.bytes(), from, length, textDecoder);
  }

  /** The number of attributes on the stack. */
  int size() {
    return size;
  }

  /** Pops all attributes above this size of the stack. */
  List<Attribute> popTo(int base) {
    if (size == base) {
      return List.of();
    }
    List<Attribute> popped = List.of(Arrays.copyOfRange(stack, base, size));
    size = base;
    return popped;
  }

  /** Reads an attribute and pushes it on the stack. */
  void push() throws IOException {
    int length = in.length();
    int from = in.position();
    push(tables.attributes.get(in.bytes(), from, length, attributeDecoder));
    in.seek(from + length);
  }

  private void push(Attribute attribute) {
    if (size == stack.length) {
      stack = Arrays.copyOf(stack, 2 * size);
    }
    stack[size++] = attribute;
  }

  private Attribute decodeAttribute(int from, int length) throws IOException {
    in.seek(from);
    int outer = in.enter(length);
    Attribute attribute = entry(MAX_DEPTH);
    in.leave(outer);
    return attribute;
  }

  private Attribute entry(int depth) throws IOException {
    String key = "";
    AttributeValue value = EMPTY;
    tooDeep |= depth == 0;
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | BYTES -> key = name();
        case 2 << 3 | BYTES -> value = value(value, depth);
        default -> in.skip(tag);
      }
    }
    return new Attribute(key, value);
  }

  /** Reads a value without a key. */
  AttributeValue value() throws IOException {
    return value(EMPTY, MAX_DEPTH);
  }

  /** Reads a value. By protobuf's rules, a repeated field is merged with the previous value. */
  private AttributeValue value(AttributeValue previous, int depth) throws IOException {
    if (depth == 0) {
      tooDeep = true;
      in.skip(BYTES);
      return EMPTY;
    }
    AttributeValue value = previous;
    int outer = in.enter();
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | BYTES -> value = new AttributeValue.StringValue(text());
        case 2 << 3 | VARINT -> value = in.varint() == 0 ? FALSE : TRUE;
        case 3 << 3 | VARINT -> value = new AttributeValue.LongValue(in.varint());
        case 4 << 3 | FIXED64 ->
            value = new AttributeValue.DoubleValue(Double.longBitsToDouble(in.fixed64()));
        case 5 << 3 | BYTES -> value = array(value, depth);
        case 6 << 3 | BYTES -> value = map(value, depth);
        case 7 << 3 | BYTES -> value = AttributeValue.BytesValue.of(in.copy());
        case 8 << 3 | VARINT -> { // an index into a string table, which traces do not have
          in.varint();
          value = EMPTY;
        }
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
    return value;
  }

  private ArrayValue array(AttributeValue previous, int depth) throws IOException {
    List<AttributeValue> values = new ArrayList<>();
    if (previous instanceof ArrayValue array) {
      checkCopies(array.values().size());
      values.addAll(array.values());
    }
    int outer = in.enter();
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      if (tag == (1 << 3 | BYTES)) {
        values.add(value(EMPTY, depth - 1));
      } else {
        in.skip(tag);
      }
    }
    in.leave(outer);
    return new ArrayValue(values);
  }

  private MapValue map(AttributeValue previous, int depth) throws IOException {
    int base = size;
    if (previous instanceof MapValue map) {
      checkCopies(map.entries().size());
      map.entries().forEach(this::push);
    }
    int outer = in.enter();
    in.readMessages(1, () -> push(entry(depth - 1)));
    in.leave(outer);
    return new MapValue(popTo(base));
  }

  private void checkCopies(int count) throws IOException {
    copied += count;
    if (copied > MAX_COPIED) {
      throw new InvalidProtocolBufferException("lists are split into too many fields");
    }
  }
}
