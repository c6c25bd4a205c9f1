package io.meshspan.model.consumers;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The attributes of one span. Malformed values read as absent, and texts and lists are bounded. */
@FunctionalInterface
public interface SpanFields {
  /** Stands for a number that is absent, negative or malformed. */
  long ABSENT = -1;

  /** Fits the longest name of a partition. */
  int MAX_TEXT = 300;

  int MAX_LIST = 1024;

  /** Returns null if the span lacks the attribute. */
  AttributeValue get(String key);

  static SpanFields of(Span span) {
    return of(span.attributes());
  }

  static SpanFields of(List<Attribute> attributes) {
    return key -> Attribute.find(attributes, key);
  }

  /** Returns "" if it is absent. */
  default String text(String key) {
    return textOf(get(key));
  }

  /** Returns the first of these attributes that has a text. */
  default Optional<String> firstText(List<String> keys) {
    for (String key : keys) {
      String text = text(key);
      if (!text.isEmpty()) {
        return Optional.of(text);
      }
    }
    return Optional.empty();
  }

  default Optional<String> optionalText(String key) {
    return firstText(List.of(key));
  }

  default Optional<Long> optionalNumber(String key) {
    return Optional.of(number(key)).filter(number -> number != ABSENT);
  }

  /** Reads a count that senders omit when it is 0. It is capped, so that sums cannot overflow. */
  default long count(String key) {
    return Math.max(0, (long) Math.min(decimal(key), 1e9));
  }

  /** Reads a number of any sign. Returns NaN if it is absent. */
  default double decimal(String key) {
    return decimalOf(get(key));
  }

  default long number(String key) {
    return scaled(get(key), 1);
  }

  /** Converts an attribute from seconds. */
  default long nanos(String key) {
    return scaled(get(key), 1e9);
  }

  default List<String> texts(String key) {
    List<AttributeValue> given = elements(key);
    List<String> texts = new ArrayList<>(given.size());
    for (AttributeValue each : given) {
      texts.add(textOf(each));
    }
    return texts;
  }

  /** Returns exactly {@code size} numbers. */
  default long[] numbers(String key, int size) {
    List<AttributeValue> given = elements(key);
    long[] numbers = new long[size];
    for (int i = 0; i < size; i++) {
      numbers[i] = i < given.size() ? scaled(given.get(i), 1) : ABSENT;
    }
    return numbers;
  }

  private List<AttributeValue> elements(String key) {
    List<AttributeValue> all =
        get(key) instanceof AttributeValue.ArrayValue array ? array.values() : List.of();
    return all.size() <= MAX_LIST ? all : all.subList(0, MAX_LIST);
  }

  private static String textOf(AttributeValue value) {
    String text = value == null ? "" : value.text();
    return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT);
  }

  private static long scaled(AttributeValue value, double factor) {
    double number = factor * decimalOf(value);
    return number >= 0 && number < 1e18 ? (long) number : ABSENT;
  }

  /** Returns NaN unless it is a number. Zipkin and Micrometer send numbers as strings. */
  static double decimalOf(AttributeValue value) {
    if (value instanceof AttributeValue.LongValue whole) {
      return (double) whole.value();
    } else if (value instanceof AttributeValue.DoubleValue real) {
      return real.value();
    }
    try {
      return value == null ? Double.NaN : Double.parseDouble(value.text());
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
  }
}
