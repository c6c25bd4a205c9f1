package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import java.util.Base64;
import java.util.List;

/** A typed value: OTLP's {@code AnyValue}. */
public sealed interface AttributeValue {
  /** The most levels of a value in a store on disk. A value that is no list or map has one. */
  int MAX_LEVELS = 100;

  /**
   * The text that searches compare: strings unchanged, numbers, booleans, lists and maps as JSON,
   * bytes in base64, and "" for {@link Empty}.
   */
  default String text() {
    return ValueText.of(this);
  }

  record Text(String value) implements AttributeValue {
    public Text {
      requireNonNull(value, "value");
    }
  }

  record Bool(boolean value) implements AttributeValue {}

  record Whole(long value) implements AttributeValue {}

  record Real(double value) implements AttributeValue {}

  /**
   * Bytes.
   *
   * @param base64 standard alphabet with padding; a record would compare an array by reference
   */
  record Bytes(String base64) implements AttributeValue {
    public Bytes {
      requireNonNull(base64, "base64");
    }

    public static Bytes of(byte[] bytes) {
      return new Bytes(Base64.getEncoder().encodeToString(bytes));
    }
  }

  record Sequence(List<AttributeValue> values) implements AttributeValue {
    public Sequence {
      values = List.copyOf(values);
    }
  }

  /** A map that keeps its order. */
  record Group(List<Attribute> entries) implements AttributeValue {
    public Group {
      entries = List.copyOf(entries);
    }
  }

  /** An attribute without a value. */
  record Empty() implements AttributeValue {}
}
