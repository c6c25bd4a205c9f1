package io.meshspan.store.bytes;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes an attribute value, including arrays and maps, as a string.
 *
 * <pre>
 * value := "t" text | "b" text (base64) | "i" decimal ";" | "d" decimal ";" (the double's bits) | "y" | "n" | "e"
 *          | "l" count ";" value* | "g" count ";" (text value)*
 * text  := length ";" UTF-16 units
 * </pre>
 */
public final class NestedValue {
  private static final int SAFE_DIGITS = 18; // cannot overflow

  private final String from;
  private int position;

  private NestedValue(String from) {
    this.from = from;
  }

  public static String write(AttributeValue value) {
    StringBuilder out = new StringBuilder();
    append(value, out);
    return out.toString();
  }

  private static void append(AttributeValue value, StringBuilder out) {
    if (value instanceof AttributeValue.StringValue text) {
      text(text.value(), out.append('t'));
    } else if (value instanceof AttributeValue.BytesValue bytes) {
      text(bytes.base64(), out.append('b'));
    } else if (value instanceof AttributeValue.LongValue longValue) {
      out.append('i').append(longValue.value()).append(';');
    } else if (value instanceof AttributeValue.DoubleValue doubleValue) {
      out.append('d').append(Double.doubleToRawLongBits(doubleValue.value())).append(';');
    } else if (value instanceof AttributeValue.BoolValue bool) {
      out.append(bool.value() ? 'y' : 'n');
    } else if (value instanceof AttributeValue.ArrayValue list) {
      out.append('l').append(list.values().size()).append(';');
      list.values().forEach(each -> append(each, out));
    } else if (value instanceof AttributeValue.MapValue map) {
      out.append('g').append(map.entries().size()).append(';');
      for (Attribute each : map.entries()) {
        text(each.key(), out);
        append(each.value(), out);
      }
    } else {
      out.append('e');
    }
  }

  private static void text(String text, StringBuilder out) {
    out.append(text.length()).append(';').append(text);
  }

  public static AttributeValue read(String text) {
    NestedValue reader = new NestedValue(text);
    AttributeValue value = reader.value(0);
    if (reader.position != text.length()) {
      throw new IllegalArgumentException("data follows the end of a value");
    }
    return value;
  }

  private AttributeValue value(int depth) {
    // One more level for the map that holds the attributes of a resource or scope.
    if (depth > AttributeValue.MAX_LEVELS) {
      throw new IllegalArgumentException("a value is nested too deeply");
    }
    char type = from.charAt(position++);
    return switch (type) {
      case 't' -> new AttributeValue.StringValue(text());
      case 'b' -> new AttributeValue.BytesValue(text());
      case 'i' -> new AttributeValue.LongValue(number());
      case 'd' -> new AttributeValue.DoubleValue(Double.longBitsToDouble(number()));
      case 'y' -> new AttributeValue.BoolValue(true);
      case 'n' -> new AttributeValue.BoolValue(false);
      case 'l' -> array(depth);
      case 'g' -> map(depth);
      case 'e' -> new AttributeValue.EmptyValue();
      default -> throw new IllegalArgumentException("unknown value type " + type);
    };
  }

  private AttributeValue array(int depth) {
    long count = number();
    List<AttributeValue> values = new ArrayList<>((int) Math.max(0, Math.min(count, 128)));
    for (long i = 0; i < count; i++) {
      values.add(value(depth + 1));
    }
    return new AttributeValue.ArrayValue(values);
  }

  private AttributeValue map(int depth) {
    long count = number();
    List<Attribute> entries = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      entries.add(new Attribute(text(), value(depth + 1)));
    }
    return new AttributeValue.MapValue(entries);
  }

  private String text() {
    int length = Math.toIntExact(number());
    position += length;
    return from.substring(position - length, position);
  }

  private long number() {
    // Most numbers are short and positive, and the JDK's parser is several times slower.
    long digits = 0;
    for (int at = position; at < position + SAFE_DIGITS; at++) {
      char next = from.charAt(at);
      if (next == ';' && at > position) {
        position = at + 1;
        return digits;
      } else if (next < '0' || next > '9') {
        break;
      }
      digits = 10 * digits + (next - '0');
    }
    int end = from.indexOf(';', position);
    long number = Long.parseLong(from, position, end, 10);
    position = end + 1;
    return number;
  }
}
