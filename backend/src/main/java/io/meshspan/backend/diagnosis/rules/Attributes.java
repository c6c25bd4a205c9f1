package io.meshspan.backend.diagnosis.rules;

import io.meshspan.store.Attribute;
import io.meshspan.store.AttributeValue;
import io.meshspan.store.Span;
import java.util.List;

/** Reads attributes of any type. */
final class Attributes {
  private Attributes() {}

  /** Returns "" if there is none. */
  static String text(List<Attribute> attributes, String key) {
    for (int i = 0; i < attributes.size(); i++) {
      Attribute each = attributes.get(i);
      if (each.key().equals(key)) {
        return each.value() instanceof AttributeValue.Text text
            ? text.value()
            : each.value().text();
      }
    }
    return "";
  }

  static String text(Span span, String key) {
    return text(span.attributes(), key);
  }

  /** Returns NaN if there is none. Zipkin has numbers as text. */
  static double number(Span span, String key) {
    String text = text(span, key);
    try {
      return text.isEmpty() ? Double.NaN : Double.parseDouble(text);
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
  }
}
