package io.meshspan.backend.receive.otlp;

import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.BYTES;
import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.VARINT;

import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.backend.receive.protobuf.IdReader;
import io.meshspan.backend.receive.protobuf.ProtobufWireReader;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the links of a span. Not thread-safe. */
final class OtlpLinkReader {
  private final ProtobufWireReader in;
  private final OtlpAttributeReader attributes;
  private final IdReader traceId;
  private final IdReader spanId;
  private final List<Link> links = new ArrayList<>();
  private int invalid;
  private boolean tooDeep;

  OtlpLinkReader(ProtobufWireReader in, OtlpAttributeReader attributes) {
    this.in = in;
    this.attributes = attributes;
    this.traceId = new IdReader(in);
    this.spanId = new IdReader(in);
  }

  void clear() {
    links.clear();
    invalid = 0;
    tooDeep = false;
  }

  /** The links with valid ids. */
  List<Link> links() {
    return List.copyOf(links);
  }

  /** The number of links with invalid ids. */
  int invalid() {
    return invalid;
  }

  void checkDepth() throws RejectedSpanException {
    if (tooDeep) {
      throw new RejectedSpanException(RejectReason.TOO_DEEP);
    }
  }

  void read() throws IOException {
    traceId.clear();
    spanId.clear();
    String traceState = "";
    int dropped = 0;
    int base = attributes.size();
    int outer = in.enter();
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | BYTES -> traceId.read();
        case 2 << 3 | BYTES -> spanId.read();
        case 3 << 3 | BYTES -> traceState = attributes.text();
        case 4 << 3 | BYTES -> attributes.push();
        case 5 << 3 | VARINT -> dropped = (int) in.varint();
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
    List<Attribute> ofLink = attributes.popTo(base);
    boolean isTooDeep = attributes.takeTooDeep();
    Optional<TraceId> trace = traceId.traceId();
    Optional<SpanId> span = spanId.spanId();
    if (trace.isEmpty() || span.isEmpty()) {
      invalid++;
      return;
    }
    tooDeep |= isTooDeep;
    links.add(new Link(trace.get(), span.get(), traceState, ofLink, dropped));
  }
}
