package io.meshspan.store.bytes;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Reads what {@link SpanDetailsWriter} writes. */
public abstract class SpanDetailsReader extends ByteReader {
  private int depth;

  protected SpanDetailsReader(ByteBuffer from) {
    super(from);
  }

  /** Reads a reference to a string, and the {@link #literal} that follows a reference of zero. */
  protected abstract String string();

  protected final SpanBuilder details(SpanBuilder span, Status.Code status) {
    return span.status(new Status(status, string()))
        .attributes(attributes())
        .events(list(this::event))
        .links(list(this::link))
        .traceState(string())
        .flags(zigzagInt())
        .dropped(new Dropped(zigzagInt(), zigzagInt(), zigzagInt()));
  }

  private int zigzagInt() {
    return Math.toIntExact(zigzag());
  }

  protected final String literal() {
    long header = varint();
    boolean isUtf16 = (header & 1) == 1;
    return isUtf16 ? utf16(raw(Math.multiplyExact(2L, header >>> 1))) : latin1(header >>> 1);
  }

  // A charset's decoder would replace half a surrogate pair.
  private static String utf16(byte[] bytes) {
    char[] units = new char[bytes.length / 2];
    ByteBuffer.wrap(bytes).asCharBuffer().get(units);
    return new String(units);
  }

  protected final TraceId traceId() {
    return new TraceId(int64(), int64());
  }

  private Event event() {
    return new Event(string(), int64(), attributes(), zigzagInt());
  }

  private Link link() {
    return new Link(traceId(), new SpanId(int64()), string(), attributes(), zigzagInt());
  }

  protected final List<Attribute> attributes() {
    return list(() -> new Attribute(string(), value()));
  }

  protected final <T> List<T> list(Supplier<T> one) {
    int count = count();
    if (count == 0) {
      return List.of();
    }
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
