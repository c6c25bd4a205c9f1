package io.meshspan.diagnosis.support;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import java.util.List;

/** Reads attributes of any type. */
public final class Attributes {
  public static final int MAX_TEXTS = 100;

  private Attributes() {}

  /** Returns "" if there is none. */
  public static String text(List<Attribute> attributes, String key) {
    AttributeValue value = find(attributes, key);
    return value instanceof AttributeValue.StringValue text
        ? text.value()
        : value == null ? "" : value.text();
  }

  /** Returns null if there is none. */
  public static AttributeValue find(List<Attribute> attributes, String key) {
    // Decoders intern keys, so their hash codes are cached and cheaper to compare than the
    // characters.
    int hash = key.hashCode();
    for (int i = 0; i < attributes.size(); i++) {
      String each = attributes.get(i).key();
      if (each.hashCode() == hash && each.equals(key)) {
        return attributes.get(i).value();
      }
    }
    return null;
  }

  public static String text(Span span, String key) {
    return text(span.attributes(), key);
  }

  /** The first hundred elements of an array; empty if there is none. */
  public static List<String> texts(Span span, String key) {
    return find(span.attributes(), key) instanceof AttributeValue.ArrayValue array
        ? array.values().stream()
            .limit(MAX_TEXTS)
            .map(each -> Texts.shortened(each.text(), 200))
            .toList()
        : List.of();
  }

  /** Returns NaN if there is none. Zipkin has numbers as text. */
  public static double number(Span span, String key) {
    return number(find(span.attributes(), key));
  }

  /** Returns NaN for null. */
  public static double number(AttributeValue value) {
    return SpanFields.decimalOf(value);
  }
}
