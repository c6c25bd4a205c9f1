package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.bytes.NestedValue;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;

/** Identifies an attribute column by place, key and value type. */
record Column(Place place, String key, Type type) {
  enum Type {
    STRING,
    BOOL,
    LONG,
    DOUBLE,
    /** Bytes, lists and maps, encoded by {@link NestedValue}. */
    NESTED,
    EMPTY;

    static Type of(AttributeValue value) {
      if (value instanceof AttributeValue.StringValue) {
        return STRING;
      } else if (value instanceof AttributeValue.LongValue) {
        return LONG;
      } else if (value instanceof AttributeValue.DoubleValue) {
        return DOUBLE;
      } else if (value instanceof AttributeValue.BoolValue) {
        return BOOL;
      } else if (value instanceof AttributeValue.EmptyValue) {
        return EMPTY;
      }
      return NESTED;
    }

    /** Whether its values are stored as strings instead of numbers. */
    boolean isString() {
      return this == STRING || this == NESTED;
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
    if (value instanceof AttributeValue.LongValue longValue) {
      return longValue.value();
    } else if (value instanceof AttributeValue.DoubleValue doubleValue) {
      return Double.doubleToRawLongBits(doubleValue.value());
    }
    return value instanceof AttributeValue.BoolValue bool && bool.value() ? 1 : 0;
  }

  AttributeValue value(String text) {
    return type == Type.STRING ? new AttributeValue.StringValue(text) : NestedValue.read(text);
  }

  AttributeValue value(long number) {
    return switch (type) {
      case LONG -> new AttributeValue.LongValue(number);
      case DOUBLE -> new AttributeValue.DoubleValue(Double.longBitsToDouble(number));
      case BOOL -> new AttributeValue.BoolValue(number != 0);
      default -> new AttributeValue.EmptyValue();
    };
  }
}
