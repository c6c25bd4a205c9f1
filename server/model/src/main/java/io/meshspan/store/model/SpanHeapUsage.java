package io.meshspan.store.model;

import io.meshspan.store.model.AttributeValue.ArrayValue;
import io.meshspan.store.model.AttributeValue.BytesValue;
import io.meshspan.store.model.AttributeValue.MapValue;
import io.meshspan.store.model.AttributeValue.StringValue;
import java.util.List;

/**
 * Estimates the heap usage of spans in bytes: 48 for an object with its references, one for a
 * character.
 */
public final class SpanHeapUsage {
  private static final long OBJECT = 48;
  private static final long SPAN_AND_INDEXES = 400;

  private SpanHeapUsage() {}

  /** The usage of a span with its resource and scope, although other spans may share them. */
  public static long of(Span span) {
    return ofOwn(span) + ofShared(span);
  }

  /** The usage of a span without its resource and scope. */
  public static long ofOwn(Span span) {
    long sum = SPAN_AND_INDEXES + span.name().length() + span.traceState().length();
    sum += span.status().message().length() + of(span.attributes());
    if (span.fragment().isPresent()) {
      sum += OBJECT * (1 + span.fragment().get().merged().size());
    }
    for (Event event : span.events()) {
      sum += OBJECT + event.name().length() + of(event.attributes());
    }
    for (Link link : span.links()) {
      sum += 4 * OBJECT + link.traceState().length() + of(link.attributes());
    }
    return sum;
  }

  /** The usage of the resource and the scope. */
  public static long ofShared(Span span) {
    return span.resource().heapUsage() + of(span.scope().attributes());
  }

  public static long of(List<Attribute> attributes) {
    long sum = 0;
    for (Attribute attribute : attributes) {
      sum += 2 * OBJECT + attribute.key().length() + of(attribute.value());
    }
    return sum;
  }

  private static long of(AttributeValue value) {
    if (value instanceof StringValue text) {
      return OBJECT + text.value().length();
    } else if (value instanceof BytesValue bytes) {
      return OBJECT + bytes.base64().length();
    } else if (value instanceof MapValue group) {
      return OBJECT + of(group.entries());
    } else if (value instanceof ArrayValue list) {
      long sum = OBJECT;
      for (AttributeValue each : list.values()) {
        sum += of(each);
      }
      return sum;
    }
    return 0;
  }
}
