package io.meshspan.backend.receive.otlp;

import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.BYTES;
import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.FIXED32;
import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.FIXED64;
import static io.meshspan.backend.receive.protobuf.ProtobufWireReader.VARINT;

import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.backend.receive.protobuf.IdReader;
import io.meshspan.backend.receive.protobuf.ProtobufWireReader;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads spans one by one, with reused buffers. Not thread-safe. */
final class OtlpSpanReader {
  private final ProtobufWireReader in;
  private final OtlpAttributeReader attributeReader;
  private final IdReader traceId;
  private final IdReader spanId;
  private final IdReader parent;
  private final OtlpLinkReader links;
  private final List<Event> events = new ArrayList<>();
  private List<Attribute> attributes = List.of();
  private boolean tooDeep;
  private Optional<TraceId> lastTrace = Optional.empty();
  private String name = "";
  private String traceState = "";
  private String statusMessage = "";
  private int statusCode;
  private int kind;
  private int flags;
  private long start;
  private long end;
  private int droppedAttributes;
  private int droppedEvents;
  private int droppedLinks;
  private Optional<RejectReason> eventError = Optional.empty();

  OtlpSpanReader(ProtobufWireReader in, OtlpAttributeReader attributeReader) {
    this.in = in;
    this.attributeReader = attributeReader;
    this.traceId = new IdReader(in);
    this.spanId = new IdReader(in);
    this.parent = new IdReader(in);
    this.links = new OtlpLinkReader(in, attributeReader);
  }

  /** Reads the current message to its end. */
  void read() throws IOException {
    clear();
    int base = attributeReader.size();
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      if (tag == (9 << 3 | BYTES)) {
        attributeReader.push();
        tooDeep |= attributeReader.takeTooDeep();
      } else {
        field(tag);
      }
    }
    attributes = attributeReader.popTo(base);
  }

  private void clear() {
    traceId.clear();
    spanId.clear();
    parent.clear();
    links.clear();
    events.clear();
    tooDeep = false;
    name = "";
    traceState = "";
    statusMessage = "";
    statusCode = 0;
    kind = 0;
    flags = 0;
    start = 0;
    end = 0;
    droppedAttributes = 0;
    droppedEvents = 0;
    droppedLinks = 0;
    eventError = Optional.empty();
  }

  private void field(int tag) throws IOException {
    switch (tag) {
      case 1 << 3 | BYTES -> traceId.read();
      case 2 << 3 | BYTES -> spanId.read();
      case 3 << 3 | BYTES -> traceState = attributeReader.text();
      case 4 << 3 | BYTES -> parent.read();
      case 5 << 3 | BYTES -> name = attributeReader.name();
      case 6 << 3 | VARINT -> kind = (int) in.varint();
      case 7 << 3 | FIXED64 -> start = in.fixed64();
      case 8 << 3 | FIXED64 -> end = in.fixed64();
      case 10 << 3 | VARINT -> droppedAttributes = (int) in.varint();
      case 11 << 3 | BYTES -> event();
      case 12 << 3 | VARINT -> droppedEvents = (int) in.varint();
      case 13 << 3 | BYTES -> links.read();
      case 14 << 3 | VARINT -> droppedLinks = (int) in.varint();
      case 15 << 3 | BYTES -> status();
      case 16 << 3 | FIXED32 -> flags = in.fixed32();
      default -> in.skip(tag);
    }
  }

  private void event() throws IOException {
    long time = 0;
    String eventName = "";
    int dropped = 0;
    int base = attributeReader.size();
    int outer = in.enter();
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 1 << 3 | FIXED64 -> time = in.fixed64();
        case 2 << 3 | BYTES -> eventName = attributeReader.name();
        case 3 << 3 | BYTES -> attributeReader.push();
        case 4 << 3 | VARINT -> dropped = (int) in.varint();
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
    boolean tooDeep = attributeReader.takeTooDeep();
    events.add(new Event(eventName, time, attributeReader.popTo(base), dropped));
    if (eventError.isEmpty() && (time < 0 || tooDeep)) {
      eventError = Optional.of(time < 0 ? RejectReason.FAR_TIME : RejectReason.TOO_DEEP);
    }
  }

  private void status() throws IOException {
    int outer = in.enter();
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      switch (tag) {
        case 2 << 3 | BYTES -> statusMessage = attributeReader.text();
        case 3 << 3 | VARINT -> statusCode = (int) in.varint();
        default -> in.skip(tag);
      }
    }
    in.leave(outer);
  }

  /** Returns the span that was read last, if it is valid. */
  Span span(Scope scope, Resource resource) throws RejectedSpanException {
    TraceId trace = trace();
    SpanId id = spanId.spanId().orElseThrow(() -> new RejectedSpanException(RejectReason.SPAN_ID));
    links.checkDepth();
    if (start == 0) {
      throw new RejectedSpanException(RejectReason.NO_START);
    }
    // OTLP times are unsigned: a negative value is after 2262.
    if (start < 0 || end < 0) {
      throw new RejectedSpanException(RejectReason.FAR_TIME);
    }
    Optional<SpanId> parentId = parent.parentId();
    if (parentId.isPresent() && parentId.get().equals(id)) {
      throw new RejectedSpanException(RejectReason.OWN_PARENT);
    }
    if (tooDeep) {
      throw new RejectedSpanException(RejectReason.TOO_DEEP);
    }
    if (eventError.isPresent()) {
      throw new RejectedSpanException(eventError.get());
    }
    return Span.builder(trace, id, name)
        .times(start, end)
        .parent(parentId)
        .kind(spanKind())
        .status(spanStatus())
        .attributes(attributes)
        .events(List.copyOf(events))
        .links(links.links())
        .traceState(traceState)
        .flags(flags)
        .dropped(dropped())
        .scope(scope)
        .resource(resource)
        .build();
  }

  /** Consecutive spans of a trace share one id object. */
  private TraceId trace() throws RejectedSpanException {
    if (lastTrace.isEmpty() || !traceId.matches(lastTrace.get())) {
      lastTrace = traceId.traceId();
    }
    return lastTrace.orElseThrow(() -> new RejectedSpanException(RejectReason.TRACE_ID));
  }

  private Dropped dropped() {
    // Links with invalid ids count as dropped.
    int linkCount = droppedLinks + links.invalid();
    return droppedAttributes == 0 && droppedEvents == 0 && linkCount == 0
        ? Dropped.NOTHING
        : new Dropped(droppedAttributes, droppedEvents, linkCount);
  }

  private SpanKind spanKind() {
    return switch (kind) {
      case 1 -> SpanKind.INTERNAL;
      case 2 -> SpanKind.SERVER;
      case 3 -> SpanKind.CLIENT;
      case 4 -> SpanKind.PRODUCER;
      case 5 -> SpanKind.CONSUMER;
      default -> SpanKind.UNSPECIFIED;
    };
  }

  private Status spanStatus() {
    Status.Code code =
        switch (statusCode) {
          case 1 -> Status.Code.OK;
          case 2 -> Status.Code.ERROR;
          default -> Status.Code.UNSET;
        };
    return code == Status.Code.UNSET && statusMessage.isEmpty()
        ? Status.UNSET
        : new Status(code, statusMessage);
  }
}
