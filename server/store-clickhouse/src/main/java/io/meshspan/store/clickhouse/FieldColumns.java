package io.meshspan.store.clickhouse;

import io.meshspan.store.AttributeKey;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.TextField;
import io.meshspan.store.bytes.NestedValue;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.AttributeValue.ArrayValue;
import io.meshspan.store.model.AttributeValue.BoolValue;
import io.meshspan.store.model.AttributeValue.BytesValue;
import io.meshspan.store.model.AttributeValue.DoubleValue;
import io.meshspan.store.model.AttributeValue.EmptyValue;
import io.meshspan.store.model.AttributeValue.LongValue;
import io.meshspan.store.model.AttributeValue.MapValue;
import io.meshspan.store.model.AttributeValue.StringValue;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The format of the columns {@code keys}, {@code types} and {@code texts}, which have an element
 * for each attribute and each optional string of a span.
 *
 * <p>Keys are named as in TraceQL. {@code event:name} begins an event, and the keys {@code event.*}
 * that follow are its attributes; {@code link:traceState} begins a link. The text of a value is its
 * {@link AttributeValue#text}, but that of an array or map is a {@link NestedValue}. The leaves of
 * an array follow it with the type {@link #ELEMENT}, so that SQL finds them.
 */
final class FieldColumns {
  static final String STATUS_MESSAGE = "span:statusMessage";
  static final String TRACE_STATE = "span:traceState";
  static final String EVENT_NAME = "event:name";
  static final String LINK_STATE = "link:traceState";

  static final int STRING = 0;
  static final int BOOL = 1;
  static final int LONG = 2;
  static final int DOUBLE = 3;
  static final int BYTES = 4;
  static final int NESTED = 5;
  static final int EMPTY = 6;
  static final int ELEMENT = 7;

  private FieldColumns() {}

  static String prefixOf(Place place) {
    return switch (place) {
      case SPAN -> "span.";
      case RESOURCE -> "resource.";
      case SCOPE -> "instrumentation.";
      case EVENT -> "event.";
      case LINK -> "link.";
    };
  }

  static String keyOf(Place place, String key) {
    return prefixOf(place) + key;
  }

  static String keyOf(TextField field) {
    return switch (field) {
      case STATUS_MESSAGE -> STATUS_MESSAGE;
      case TRACE_STATE -> TRACE_STATE;
      case EVENT_NAME -> EVENT_NAME;
    };
  }

  /** Parses a field key; empty if it does not name an attribute. */
  static Optional<AttributeKey> attributeOf(String key) {
    return Stream.of(Place.values())
        .filter(place -> key.startsWith(prefixOf(place)))
        .findFirst()
        .map(place -> new AttributeKey(place, key.substring(prefixOf(place).length())));
  }

  static int typeOf(AttributeValue value) {
    if (value instanceof StringValue) {
      return STRING;
    } else if (value instanceof LongValue) {
      return LONG;
    } else if (value instanceof BoolValue) {
      return BOOL;
    } else if (value instanceof DoubleValue) {
      return DOUBLE;
    } else if (value instanceof ArrayValue || value instanceof MapValue) {
      return NESTED;
    }
    return value instanceof BytesValue ? BYTES : EMPTY;
  }

  static AttributeValue valueOf(int type, String text) {
    return switch (type) {
      case STRING -> new StringValue(text);
      case BOOL -> new BoolValue(text.equals("true"));
      case LONG -> new LongValue(Long.parseLong(text));
      case DOUBLE -> new DoubleValue(Double.parseDouble(text));
      case BYTES -> new BytesValue(text);
      case NESTED -> NestedValue.read(text);
      case EMPTY -> new EmptyValue();
      default -> throw new IllegalArgumentException("an attribute has the unknown type " + type);
    };
  }
}
