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
    AttributeValue value = Attribute.find(attributes, key);
    return value instanceof AttributeValue.StringValue text
        ? text.value()
        : value == null ? "" : value.text();
  }

  public static String text(Span span, String key) {
    return text(span.attributes(), key);
  }

  /** The first hundred elements of an array; empty if there is none. */
  public static List<String> texts(Span span, String key) {
    return Attribute.find(span.attributes(), key) instanceof AttributeValue.ArrayValue array
        ? array.values().stream()
            .limit(MAX_TEXTS)
            .map(each -> Texts.shortened(each.text(), 200))
            .toList()
        : List.of();
  }

  /** Returns NaN if there is none. Zipkin has numbers as text. */
  public static double number(Span span, String key) {
    return number(Attribute.find(span.attributes(), key));
  }

  /** Returns NaN for null. */
  public static double number(AttributeValue value) {
    return SpanFields.decimalOf(value);
  }
}
