package io.meshspan.sdk.otlp;

import static io.meshspan.sdk.otlp.ProtobufWriter.FIXED64;
import static io.meshspan.sdk.otlp.ProtobufWriter.VARINT;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.common.KeyValue;
import io.opentelemetry.api.common.Value;
import io.opentelemetry.api.common.ValueType;
import java.util.ArrayList;
import java.util.List;

/** Decodes {@code KeyValue} and {@code AnyValue} to the most specific attribute type. */
final class ValueReader {
  private static final int LENGTH = ProtobufWriter.BYTES;

  private final ProtobufReader in;

  ValueReader(ProtobufReader in) {
    this.in = in;
  }

  /** Reads an attribute; the reader must be at its length. */
  void attribute(AttributesBuilder to) throws MalformedOtlpException {
    KeyValue entry = entry(0);
    Value<?> value = entry.getValue();
    if (value.getType() == ValueType.ARRAY && ((List<?>) value.getValue()).isEmpty()) {
      to.put(AttributeKey.stringArrayKey(entry.getKey()), List.of());
    } else {
      // The builder narrows scalars and uniform arrays to their own types.
      to.put(AttributeKey.valueKey(entry.getKey()), value);
    }
  }

  private KeyValue entry(int depth) throws MalformedOtlpException {
    String key = "";
    Value<?> value = Value.empty();
    int outer = in.enter();
    while (in.hasMore()) {
      int tag = in.tag();
      switch (tag) {
        case 1 << 3 | LENGTH -> key = in.text();
        case 2 << 3 | LENGTH -> value = value(depth + 1);
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
    return KeyValue.of(key, value);
  }

  private Value<?> value(int depth) throws MalformedOtlpException {
    if (depth > ValueWriter.MAX_DEPTH + 1) { // the deepest written value may be empty
      throw new MalformedOtlpException("values are nested deeper than " + ValueWriter.MAX_DEPTH);
    }
    Value<?> value = Value.empty();
    int outer = in.enter();
    while (in.hasMore()) {
      int tag = in.tag();
      switch (tag) {
        case ValueWriter.STRING << 3 | LENGTH -> value = Value.of(in.text());
        case ValueWriter.BOOL << 3 | VARINT -> value = Value.of(in.varint() != 0);
        case ValueWriter.INT << 3 | VARINT -> value = Value.of(in.varint());
        case ValueWriter.DOUBLE << 3 | FIXED64 ->
            value = Value.of(Double.longBitsToDouble(in.fixed64()));
        case ValueWriter.ARRAY << 3 | LENGTH -> value = Value.of(list(depth));
        case ValueWriter.KEY_VALUES << 3 | LENGTH -> value = keyValues(depth);
        case ValueWriter.BYTES << 3 | LENGTH -> value = Value.of(in.bytes());
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
    return value;
  }

  private List<Value<?>> list(int depth) throws MalformedOtlpException {
    List<Value<?>> values = new ArrayList<>();
    in.repeated(1 << 3 | LENGTH, () -> values.add(value(depth + 1)));
    return values;
  }

  private Value<?> keyValues(int depth) throws MalformedOtlpException {
    List<KeyValue> entries = new ArrayList<>();
    in.repeated(1 << 3 | LENGTH, () -> entries.add(entry(depth + 1)));
    return Value.of(entries.toArray(KeyValue[]::new));
  }
}
