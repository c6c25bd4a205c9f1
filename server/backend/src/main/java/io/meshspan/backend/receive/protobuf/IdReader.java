package io.meshspan.backend.receive.protobuf;

import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.Optional;

/** Reads ids of any length without allocating. Not thread-safe. */
public final class IdReader {
  private static final int TRACE_BYTES = 16;
  private static final int SPAN_BYTES = 8;

  private final ProtobufWireReader in;
  private int length;
  private long first;
  private long second;

  public IdReader(ProtobufWireReader in) {
    this.in = in;
  }

  public void clear() {
    length = 0;
  }

  /** Reads the next field, which replaces the previous one. */
  public void read() throws IOException {
    length = in.length();
    int end = in.position() + length;
    if (length == TRACE_BYTES || length == SPAN_BYTES) {
      first = Long.reverseBytes(in.fixed64());
      second = length == TRACE_BYTES ? Long.reverseBytes(in.fixed64()) : 0;
    }
    in.seek(end);
  }

  public boolean matches(TraceId id) {
    return length == TRACE_BYTES && first == id.high() && second == id.low();
  }

  /** The id, if it is valid. */
  public Optional<TraceId> traceId() {
    return length == TRACE_BYTES && (first | second) != 0
        ? Optional.of(new TraceId(first, second))
        : Optional.empty();
  }

  /** The id, if it is valid and has 128 or 64 bits. */
  public Optional<TraceId> traceIdOfAnyLength() {
    return spanId().map(id -> new TraceId(0, id.bits())).or(this::traceId);
  }

  /** The id, if it is valid. */
  public Optional<SpanId> spanId() {
    return length == SPAN_BYTES && first != 0 ? Optional.of(new SpanId(first)) : Optional.empty();
  }

  /** The id; empty if it is missing or zero, which some exporters send for a root span. */
  public Optional<SpanId> parentId() throws RejectedSpanException {
    if (length != 0 && length != SPAN_BYTES) {
      throw new RejectedSpanException(RejectReason.PARENT_ID);
    }
    return spanId();
  }
}
