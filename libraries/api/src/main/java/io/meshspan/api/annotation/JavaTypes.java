package io.meshspan.api.annotation;

import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.SpanUse;
import io.meshspan.api.catalog.SpanUse.Shape;
import io.meshspan.api.core.TypedSpan;
import io.meshspan.api.core.WireValue;
import io.opentelemetry.api.common.AttributeKey;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;

/** Converts Java types and values of annotated methods to those of the typed API. */
final class JavaTypes {
  private static final Set<Class<?>> WHOLE =
      Set.of(
          byte.class,
          Byte.class,
          short.class,
          Short.class,
          int.class,
          Integer.class,
          long.class,
          Long.class);
  private static final Set<Class<?>> REAL =
      Set.of(float.class, Float.class, double.class, Double.class);

  private JavaTypes() {}

  static SpanUse.Type describe(Class<?> type) {
    return new SpanUse.Type(shapeOf(type), type.getTypeName().replace('$', '.'));
  }

  private static Shape shapeOf(Class<?> type) {
    if (CharSequence.class.isAssignableFrom(type)) {
      return Shape.TEXT;
    } else if (WHOLE.contains(type)) {
      return Shape.WHOLE;
    } else if (REAL.contains(type)) {
      return Shape.REAL;
    } else if (type == boolean.class) {
      return Shape.TRUTH;
    } else if (type == Boolean.class) {
      return Shape.BOXED_TRUTH;
    } else if (Iterable.class.isAssignableFrom(type) || type == String[].class) {
      return Shape.TEXTS;
    } else if (type == long[].class) {
      return Shape.LONGS;
    }
    return type.isEnum() ? Shape.ENUM : Shape.OTHER;
  }

  /** Converts a value. Missing ones are counted by the typed API. */
  static Object convert(Object value, Class<?> type) {
    if (type == String.class) {
      return text(value);
    } else if (type == long.class) {
      return value instanceof Number number ? number.longValue() : TypedSpan.MISSING_WHOLE;
    } else if (type == double.class) {
      return value instanceof Number number ? number.doubleValue() : Double.NaN;
    }
    return value instanceof String[] texts ? Arrays.asList(texts) : value;
  }

  /** Sets an attribute that the span does not declare. Other objects are recorded as their text. */
  static void setPlain(TypedSpan<?> span, AttributeDescription attribute, Object value) {
    String key = attribute.key();
    try {
      if (!span.span().isRecording()) {
        return;
      }
      switch (attribute.type()) {
        case LONG -> span.attribute(AttributeKey.longKey(key), ((Number) value).longValue());
        case DOUBLE -> span.attribute(AttributeKey.doubleKey(key), ((Number) value).doubleValue());
        case BOOLEAN -> span.attribute(AttributeKey.booleanKey(key), (Boolean) value);
        case LONG_LIST ->
            span.attribute(
                AttributeKey.longArrayKey(key),
                Arrays.stream((long[]) value).limit(TypedSpan.MAX_LIST_SIZE).boxed().toList());
        case STRING, STRING_LIST, ENUM -> setTexts(span, key, convert(value, Object.class));
      }
    } catch (Throwable e) { // such as a concurrent modification
      span.attribute(AttributeKey.stringKey(key), null); // counts it as missing
    }
  }

  /** Only collections become lists: another Iterable may be a path, or be readable only once. */
  private static void setTexts(TypedSpan<?> span, String key, Object value) {
    if (value instanceof Collection<?> values) {
      span.attribute(
          AttributeKey.stringArrayKey(key),
          values.stream()
              .limit(TypedSpan.MAX_LIST_SIZE)
              .map(JavaTypes::text)
              .filter(Objects::nonNull)
              .toList());
    } else {
      span.attribute(
          AttributeKey.stringKey(key),
          value instanceof WireValue member ? member.wireValue() : text(value));
    }
  }

  private static String text(Object value) {
    try {
      return value == null ? null : value.toString();
    } catch (Throwable e) { // toString() may fail
      return null;
    }
  }
}
