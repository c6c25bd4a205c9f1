package io.meshspan.store.bytes;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.util.List;

/**
 * Encodes the variable-length parts of spans, in the write-ahead log's format. Subclasses decide
 * which strings are shared.
 */
public abstract class SpanDetailsWriter extends ByteWriter {
  private int depth;

  protected SpanDetailsWriter(int capacity) {
    super(capacity);
  }

  /** Writes a varint above zero that refers to the string, or calls {@link #literal}. */
  protected abstract void string(String text);

  /** Writes all fields from the status message to the counts of dropped items. */
  protected final void details(Span span) {
    depth = 0;
    string(span.status().message());
    attributes(span.attributes());
    varint(span.events().size());
    for (int i = 0; i < span.events().size(); i++) {
      event(span.events().get(i));
    }
    varint(span.links().size());
    for (int i = 0; i < span.links().size(); i++) {
      link(span.links().get(i));
    }
    string(span.traceState());
    zigzag(span.flags());
    zigzag(span.dropped().attributes());
    zigzag(span.dropped().events());
    zigzag(span.dropped().links());
  }

  protected final void literal(String text) {
    varint(0);
    int length = text.length();
    boolean isUtf16 = isUtf16(text);
    varint((long) length << 1 | (isUtf16 ? 1 : 0));
    if (!isUtf16) {
      lowBytes(text, 0);
      return;
    }
    for (int i = 0; i < length; i++) {
      int8(text.charAt(i) >>> 8);
      int8(text.charAt(i));
    }
  }

  private static boolean isUtf16(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > 0xFF) {
        return true;
      }
    }
    return false;
  }

  protected final void traceId(TraceId id) {
    int64(id.high());
    int64(id.low());
  }

  private void event(Event event) {
    string(event.name());
    int64(event.epochNanos());
    attributes(event.attributes());
    zigzag(event.droppedAttributes());
  }

  private void link(Link link) {
    traceId(link.traceId());
    int64(link.spanId().bits());
    string(link.traceState());
    attributes(link.attributes());
    zigzag(link.droppedAttributes());
  }

  protected final void attributes(List<Attribute> attributes) {
    varint(attributes.size());
    for (Attribute attribute : attributes) {
      string(attribute.key());
      value(attribute.value());
    }
  }

  private void value(AttributeValue value) {
    if (++depth > AttributeValue.MAX_LEVELS) {
      throw new IllegalArgumentException(
          "a value has more than " + AttributeValue.MAX_LEVELS + " levels; flatten it");
    }
    if (value instanceof AttributeValue.StringValue text) {
      int8(0);
      string(text.value());
    } else if (value instanceof AttributeValue.BoolValue bool) {
      int8(bool.value() ? 2 : 1);
    } else if (value instanceof AttributeValue.LongValue longValue) {
      int8(3);
      zigzag(longValue.value());
    } else if (value instanceof AttributeValue.DoubleValue doubleValue) {
      int8(4);
      int64(Double.doubleToRawLongBits(doubleValue.value()));
    } else if (value instanceof AttributeValue.BytesValue raw) {
      int8(5);
      string(raw.base64());
    } else if (value instanceof AttributeValue.ArrayValue list) {
      int8(6);
      varint(list.values().size());
      list.values().forEach(this::value);
    } else if (value instanceof AttributeValue.MapValue map) {
      int8(7);
      attributes(map.entries());
    } else {
      int8(8);
    }
    depth--;
  }
}
