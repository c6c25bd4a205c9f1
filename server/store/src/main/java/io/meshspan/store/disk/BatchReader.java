package io.meshspan.store.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.EnumCodes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the batches that {@link BatchWriter} writes. */
final class BatchReader extends ByteReader {
  private final List<String> strings = new ArrayList<>();
  private final List<Scope> scopes = new ArrayList<>();
  private final List<Resource> resources = new ArrayList<>();
  private int depth;

  private BatchReader(byte[] body) {
    super(ByteBuffer.wrap(body, BatchWriter.HEADER_BYTES, body.length - BatchWriter.HEADER_BYTES));
  }

  /** Decodes the body of a log frame; empty if it is corrupt. */
  static Optional<List<Span>> read(byte[] body) {
    BatchReader reader = new BatchReader(body);
    List<Span> batch = new ArrayList<>();
    try {
      for (int left = reader.count(); left > 0; left--) {
        batch.add(reader.span(batch));
      }
    } catch (RuntimeException damaged) {
      return Optional.empty();
    }
    return reader.atEnd() ? Optional.of(batch) : Optional.empty();
  }

  private Span span(List<Span> before) {
    int flags = int8();
    TraceId trace = (flags & 1) != 0 ? before.get(before.size() - 1).traceId() : traceId();
    SpanId id = new SpanId(int64());
    Optional<SpanId> parent =
        (flags & 2) != 0 ? Optional.of(new SpanId(int64())) : Optional.empty();
    String name = string();
    SpanKind kind = one(EnumCodes.KINDS);
    long start = int64();
    long end = start + zigzag();
    Status.Code code = one(EnumCodes.STATUSES);
    return Span.builder(trace, id, name)
        .parent(parent)
        .kind(kind)
        .times(start, end)
        .status(new Status(code, string()))
        .attributes(attributes())
        .events(list(this::event))
        .links(list(this::link))
        .traceState(string())
        .flags(zigzagInt())
        .dropped(new Dropped(zigzagInt(), zigzagInt(), zigzagInt()))
        .scope(scope())
        .resource(resource())
        .fragment(SpanFragment.ofCode((flags & 0xFF) >> 2, List.of()))
        .build();
  }

  private <T> T one(List<T> of) {
    return of.get(Math.toIntExact(varint()));
  }

  private int zigzagInt() {
    return Math.toIntExact(zigzag());
  }

  private String string() {
    int reference = Math.toIntExact(varint());
    if (reference > 0) {
      return strings.get(reference - 1);
    }
    long header = varint();
    boolean isUtf16 = (header & 1) == 1;
    byte[] bytes = raw(isUtf16 ? Math.multiplyExact(2L, header >>> 1) : header >>> 1);
    String text = isUtf16 ? utf16(bytes) : new String(bytes, ISO_8859_1);
    strings.add(text);
    return text;
  }

  // A charset's decoder would replace half a surrogate pair.
  private static String utf16(byte[] bytes) {
    char[] units = new char[bytes.length / 2];
    ByteBuffer.wrap(bytes).asCharBuffer().get(units);
    return new String(units);
  }

  private TraceId traceId() {
    return new TraceId(int64(), int64());
  }

  private Event event() {
    return new Event(string(), int64(), attributes(), zigzagInt());
  }

  private Link link() {
    return new Link(traceId(), new SpanId(int64()), string(), attributes(), zigzagInt());
  }

  private Scope scope() {
    int reference = Math.toIntExact(varint());
    if (reference > 0) {
      return scopes.get(reference - 1);
    }
    Scope scope = new Scope(string(), string(), attributes());
    scopes.add(scope);
    return scope;
  }

  private Resource resource() {
    int reference = Math.toIntExact(varint());
    if (reference > 0) {
      return resources.get(reference - 1);
    }
    Resource resource = new Resource(attributes());
    resources.add(resource);
    return resource;
  }

  private List<Attribute> attributes() {
    return list(() -> new Attribute(string(), value()));
  }

  private <T> List<T> list(Supplier<T> one) {
    int count = count();
    // Caps the capacity: in corrupt input, each nested list could claim all remaining bytes.
    List<T> all = new ArrayList<>(Math.min(count, 64));
    for (int i = 0; i < count; i++) {
      all.add(one.get());
    }
    return all;
  }

  private AttributeValue value() {
    if (++depth > AttributeValue.MAX_LEVELS) {
      throw new IllegalArgumentException("a value is nested too deeply");
    }
    int type = int8();
    AttributeValue value =
        switch (type) {
          case 0 -> new AttributeValue.StringValue(string());
          case 1 -> new AttributeValue.BoolValue(false);
          case 2 -> new AttributeValue.BoolValue(true);
          case 3 -> new AttributeValue.LongValue(zigzag());
          case 4 -> new AttributeValue.DoubleValue(Double.longBitsToDouble(int64()));
          case 5 -> new AttributeValue.BytesValue(string());
          case 6 -> new AttributeValue.ArrayValue(list(this::value));
          case 7 -> new AttributeValue.MapValue(attributes());
          case 8 -> new AttributeValue.EmptyValue();
          default -> throw new IllegalArgumentException("unknown value type " + type);
        };
    depth--;
    return value;
  }
}
