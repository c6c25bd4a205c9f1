package io.meshspan.store.model;

import static java.util.Objects.requireNonNull;

import java.util.Base64;
import java.util.List;

/** A typed value: OTLP's {@code AnyValue}. */
public sealed interface AttributeValue {
  /** The maximum nesting depth of a value in a store on disk. A scalar has depth 1. */
  int MAX_LEVELS = 100;

  /**
   * The text that searches compare: strings unchanged, numbers, booleans, lists and maps as JSON,
   * bytes in base64, and "" for {@link EmptyValue}.
   */
  default String text() {
    return ValueText.of(this);
  }

  record StringValue(String value) implements AttributeValue {
    public StringValue {
      requireNonNull(value, "value");
    }
  }

  record BoolValue(boolean value) implements AttributeValue {}

  record LongValue(long value) implements AttributeValue {}

  record DoubleValue(double value) implements AttributeValue {}

  /**
   * Bytes.
   *
   * @param base64 standard alphabet with padding; a record would compare an array by reference
   */
  record BytesValue(String base64) implements AttributeValue {
    public BytesValue {
      requireNonNull(base64, "base64");
    }

    public static BytesValue of(byte[] bytes) {
      return new BytesValue(Base64.getEncoder().encodeToString(bytes));
    }
  }

  record ArrayValue(List<AttributeValue> values) implements AttributeValue {
    public ArrayValue {
      values = List.copyOf(values);
    }
  }

  /** A map that keeps its order. */
  record MapValue(List<Attribute> entries) implements AttributeValue {
    public MapValue {
      entries = List.copyOf(entries);
    }
  }

  /** An attribute without a value. */
  record EmptyValue() implements AttributeValue {}
}
