package io.meshspan.store.disk;

import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.EnumCodes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Encodes a batch for the write-ahead log. The package documentation specifies the format. */
final class BatchWriter extends ByteWriter {
  static final byte VERSION = 1;
  static final byte CODEC = 0;
  static final int HEADER_BYTES = 2;

  private final Map<String, Integer> strings;
  private final Map<Scope, Integer> scopes = new HashMap<>();
  private final Map<Resource, Integer> resources = new HashMap<>();
  private Scope lastScope;
  private int lastScopeNumber;
  private int depth;

  /** Sizes the buffers for typical spans. */
  private BatchWriter(int spans) {
    super(HEADER_BYTES + Math.min(spans, 8_192) * 128);
    this.strings = new HashMap<>(Math.min(spans, 8_192) * 4);
  }

  /** Encodes a batch as one frame body, or as several if it exceeds the maximum frame size. */
  static List<byte[]> bodies(List<Span> batch) {
    byte[] body = write(batch);
    if (body.length <= WriteAheadLog.FORMAT.maxBodyBytes()) {
      return List.of(body);
    }
    if (batch.size() == 1) {
      throw new IllegalArgumentException(
          "a span takes "
              + body.length
              + " bytes; the store accepts at most "
              + WriteAheadLog.FORMAT.maxBodyBytes());
    }
    int half = batch.size() / 2;
    List<byte[]> all = new ArrayList<>(bodies(batch.subList(0, half)));
    all.addAll(bodies(batch.subList(half, batch.size())));
    return all;
  }

  private static byte[] write(List<Span> batch) {
    BatchWriter out = new BatchWriter(batch.size());
    out.int8(VERSION);
    out.int8(CODEC);
    out.varint(batch.size());
    TraceId previous = null;
    for (Span span : batch) {
      out.span(span, span.traceId().equals(previous));
      previous = span.traceId();
    }
    return out.toBytes();
  }

  private void span(Span span, boolean sameTrace) {
    int8(
        (sameTrace ? 1 : 0) | (span.parent().isPresent() ? 2 : 0) | SpanFragment.codeOf(span) << 2);
    if (!sameTrace) {
      traceId(span.traceId());
    }
    int64(span.spanId().bits());
    span.parent().ifPresent(parent -> int64(parent.bits()));
    string(span.name());
    varint(EnumCodes.KINDS.indexOf(span.kind()));
    int64(span.startEpochNanos());
    zigzag(span.endEpochNanos() - span.startEpochNanos());
    varint(EnumCodes.STATUSES.indexOf(span.status().code()));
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
    scope(span.scope());
    resource(span.resource());
  }

  private void string(String text) {
    Integer known = strings.get(text);
    if (known != null) {
      varint(known);
      return;
    }
    strings.put(text, strings.size() + 1);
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

  private void traceId(TraceId id) {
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

  @SuppressWarnings("ReferenceEquality") // The map finds equal scopes.
  private void scope(Scope scope) {
    if (scope == lastScope) {
      varint(lastScopeNumber);
      return;
    }
    Integer known = scopes.putIfAbsent(scope, scopes.size() + 1);
    lastScope = scope;
    lastScopeNumber = known == null ? scopes.size() : known;
    varint(known == null ? 0 : known);
    if (known == null) {
      string(scope.name());
      string(scope.version());
      attributes(scope.attributes());
    }
  }

  private void resource(Resource resource) {
    Integer known = resources.putIfAbsent(resource, resources.size() + 1);
    varint(known == null ? 0 : known);
    if (known == null) {
      attributes(resource.attributes());
    }
  }

  private void attributes(List<Attribute> attributes) {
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
