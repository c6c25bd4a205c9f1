package io.meshspan.query.analysis;

import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import java.util.Optional;

/** Reads attributes whatever their type, since Zipkin and Micrometer send numbers as strings. */
final class SpanValues {
  private SpanValues() {}

  /** The value of the first of these keys that has one. */
  static Optional<String> text(Span span, String... keys) {
    for (String key : keys) {
      for (Attribute attribute : span.attributes()) {
        if (attribute.key().equals(key) && !attribute.value().text().isEmpty()) {
          return Optional.of(attribute.value().text());
        }
      }
    }
    return Optional.empty();
  }

  static Optional<String> text(SpanCursor span, int key) {
    return span.attribute(key).map(AttributeValue::text).filter(text -> !text.isEmpty());
  }

  /** Empty unless it is a whole number of zero or more. Kafka's clients write -1 for unknown. */
  static Optional<Long> natural(String text) {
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
