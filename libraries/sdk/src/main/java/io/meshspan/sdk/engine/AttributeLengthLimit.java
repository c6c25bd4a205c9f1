package io.meshspan.sdk.engine;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.common.KeyValue;
import io.opentelemetry.api.common.Value;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Truncates strings and bytes to the maximum attribute length, also within lists and nested values
 * (specification, "Attribute Limits").
 */
final class AttributeLengthLimit {
  /** Deeper values are kept unchanged: exporters omit them, and recursion must be bounded. */
  private static final int MAX_DEPTH = 100;

  private AttributeLengthLimit() {}

  /**
   * The value, truncated if necessary. Lists are copied, as the caller may modify them later; null
   * if copying fails.
   */
  static Object truncate(Object value, int maxLength) {
    // Frequent types first: a failed test against an interface is slow.
    if (value instanceof String text) {
      return text(text, maxLength);
    }
    if (value instanceof Long || value instanceof Double || value instanceof Boolean) {
      return value;
    }
    if (value instanceof List<?> list) {
      return copy(list, maxLength);
    }
    return maxLength != Integer.MAX_VALUE && value instanceof Value<?> nested
        ? nested(nested, maxLength, 1)
        : value;
  }

  private static Object copy(List<?> list, int maxLength) {
    try {
      List<Object> copy = new ArrayList<>(list);
      if (maxLength != Integer.MAX_VALUE) {
        copy.replaceAll(each -> truncate(each, maxLength));
      }
      return Collections.unmodifiableList(copy);
    } catch (Throwable e) { // such as a concurrent modification, or a list that contains itself
      return null;
    }
  }

  /** Limits the number of attributes and the length of their values. */
  static Attributes limited(Attributes attributes, int count, int maxLength) {
    if (attributes.size() <= count && maxLength == Integer.MAX_VALUE) {
      return attributes;
    }
    AttributesBuilder kept = Attributes.builder();
    int[] left = {count};
    attributes.forEach(
        (key, value) -> {
          if (left[0]-- > 0) {
            put(kept, key, truncate(value, maxLength));
          }
        });
    return kept.build();
  }

  @SuppressWarnings("unchecked") // attributes pair each key with a value of its type
  private static <T> void put(AttributesBuilder to, AttributeKey<T> key, Object value) {
    to.put(key, (T) value);
  }

  private static String text(String text, int maxLength) {
    return text.length() <= maxLength ? text : text.substring(0, maxLength);
  }

  private static Value<?> nested(Value<?> value, int maxLength, int depth) {
    if (depth > MAX_DEPTH) {
      return value;
    }
    return switch (value.getType()) {
      case STRING -> Value.of(text((String) value.getValue(), maxLength));
      case BYTES -> bytes(value, (ByteBuffer) value.getValue(), maxLength);
      case ARRAY -> {
        List<Value<?>> kept = new ArrayList<>();
        for (Object each : (List<?>) value.getValue()) {
          kept.add(nested((Value<?>) each, maxLength, depth + 1));
        }
        yield Value.of(kept);
      }
      case KEY_VALUE_LIST -> {
        List<KeyValue> kept = new ArrayList<>();
        for (Object each : (List<?>) value.getValue()) {
          KeyValue entry = (KeyValue) each;
          kept.add(KeyValue.of(entry.getKey(), nested(entry.getValue(), maxLength, depth + 1)));
        }
        yield Value.of(kept.toArray(KeyValue[]::new));
      }
      default -> value;
    };
  }

  private static Value<?> bytes(Value<?> value, ByteBuffer bytes, int maxLength) {
    if (bytes.remaining() <= maxLength) {
      return value;
    }
    byte[] kept = new byte[maxLength];
    bytes.get(kept);
    return Value.of(kept);
  }
}
