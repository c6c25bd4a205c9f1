package io.meshspan.query.analysis;

import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Optional;

/** Reads attributes whatever their type, since Zipkin and Micrometer send numbers as strings. */
final class SpanValues {
  private SpanValues() {}

  /** Returns the value of the first of these keys that has one. */
  static Optional<String> text(Span span, List<String> keys) {
    return keys.stream().flatMap(key -> text(span, key).stream()).findFirst();
  }

  static Optional<String> text(Span span, String key) {
    for (Attribute attribute : span.attributes()) {
      if (attribute.key().equals(key) && !attribute.value().text().isEmpty()) {
        return Optional.of(attribute.value().text());
      }
    }
    return Optional.empty();
  }

  static Optional<String> text(SpanCursor span, int key) {
    return span.attribute(key).map(AttributeValue::text).filter(text -> !text.isEmpty());
  }

  /** Parses a non-negative integer, or returns empty. Producers write -1 for unknown. */
  static Optional<Long> nonNegative(String text) {
    try {
      return Optional.of(Long.parseLong(text)).filter(number -> number >= 0);
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Converts seconds to nanoseconds; empty unless they are a number of zero or more. */
  static Optional<Long> nanos(String seconds) {
    try {
      return Optional.of(Double.parseDouble(seconds))
          .filter(number -> number >= 0)
          .map(number -> Math.round(number * 1e9));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
