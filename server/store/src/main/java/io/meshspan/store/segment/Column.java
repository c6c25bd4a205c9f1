package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.bytes.NestedValue;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;

/** The attributes of one key and type. */
record Column(Place place, String key, Type type) {
  enum Type {
    TEXT,
    BOOL,
    WHOLE,
    REAL,
    /** Bytes, lists and maps, encoded by {@link NestedValue}. */
    NESTED,
    EMPTY;

    static Type of(AttributeValue value) {
      if (value instanceof AttributeValue.StringValue) {
        return TEXT;
      } else if (value instanceof AttributeValue.LongValue) {
        return WHOLE;
      } else if (value instanceof AttributeValue.DoubleValue) {
        return REAL;
      } else if (value instanceof AttributeValue.BoolValue) {
        return BOOL;
      } else if (value instanceof AttributeValue.EmptyValue) {
        return EMPTY;
      }
      return NESTED;
    }

    /** Whether its values are stored as strings instead of numbers. */
    boolean isText() {
      return this == TEXT || this == NESTED;
    }
  }

  static Column of(Place place, Attribute attribute) {
    return new Column(place, attribute.key(), Type.of(attribute.value()));
  }

  static String text(AttributeValue value) {
    return value instanceof AttributeValue.StringValue text
        ? text.value()
        : NestedValue.write(value);
  }

  static long number(AttributeValue value) {
    if (value instanceof AttributeValue.LongValue whole) {
      return whole.value();
    } else if (value instanceof AttributeValue.DoubleValue real) {
      return Double.doubleToRawLongBits(real.value());
    }
    return value instanceof AttributeValue.BoolValue bool && bool.value() ? 1 : 0;
  }

  AttributeValue value(String text) {
    return type == Type.TEXT ? new AttributeValue.StringValue(text) : NestedValue.read(text);
  }

  AttributeValue value(long number) {
    return switch (type) {
      case WHOLE -> new AttributeValue.LongValue(number);
      case REAL -> new AttributeValue.DoubleValue(Double.longBitsToDouble(number));
      case BOOL -> new AttributeValue.BoolValue(number != 0);
      default -> new AttributeValue.EmptyValue();
    };
  }
}
