package io.meshspan.backend.receive.otlp;

import com.google.protobuf.ByteString;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts one OTLP span to a span of the store. */
final class SpanDecoder {
  private final int spanBytes;

  SpanDecoder(int spanBytes) {
    this.spanBytes = spanBytes;
  }

  Span decode(io.opentelemetry.proto.trace.v1.Span from, Scope scope, Resource resource)
      throws RejectedSpanException {
    if (from.getSerializedSize() > spanBytes) {
      throw new RejectedSpanException(RejectReason.TOO_LARGE);
    }
    TraceId traceId =
        traceId(from.getTraceId())
            .orElseThrow(() -> new RejectedSpanException(RejectReason.TRACE_ID));
    SpanId spanId =
        spanId(from.getSpanId()).orElseThrow(() -> new RejectedSpanException(RejectReason.SPAN_ID));
    List<Link> links = links(from);
    int invalidLinks = from.getLinksCount() - links.size();
    return Span.builder(traceId, spanId, from.getName())
        .times(start(from), time(from.getEndTimeUnixNano()))
        .parent(parent(from.getParentSpanId(), spanId))
        .kind(kind(from.getKind()))
        .status(status(from.getStatus()))
        .attributes(ValueDecoder.attributes(from.getAttributesList()))
        .events(events(from))
        .links(links)
        .traceState(from.getTraceState())
        .flags(from.getFlags())
        .dropped(
            new Dropped(
                from.getDroppedAttributesCount(),
                from.getDroppedEventsCount(),
                from.getDroppedLinksCount() + invalidLinks))
        .scope(scope)
        .resource(resource)
        .build();
  }

  private static Optional<TraceId> traceId(ByteString bytes) {
    if (bytes.size() != 16) {
      return Optional.empty();
    }
    long high = bytes.asReadOnlyByteBuffer().getLong(0);
    long low = bytes.asReadOnlyByteBuffer().getLong(8);
    return (high | low) == 0 ? Optional.empty() : Optional.of(new TraceId(high, low));
  }

  private static Optional<SpanId> spanId(ByteString bytes) {
    if (bytes.size() != 8) {
      return Optional.empty();
    }
    long bits = bytes.asReadOnlyByteBuffer().getLong(0);
    return bits == 0 ? Optional.empty() : Optional.of(new SpanId(bits));
  }

  private static Optional<SpanId> parent(ByteString bytes, SpanId self)
      throws RejectedSpanException {
    if (!bytes.isEmpty() && bytes.size() != 8) {
      throw new RejectedSpanException(RejectReason.PARENT_ID);
    }
    // Some exporters send zeros for a root span.
    Optional<SpanId> parent = spanId(bytes);
    if (parent.isPresent() && parent.get().equals(self)) {
      throw new RejectedSpanException(RejectReason.OWN_PARENT);
    }
    return parent;
  }

  private static long start(io.opentelemetry.proto.trace.v1.Span from)
      throws RejectedSpanException {
    long start = time(from.getStartTimeUnixNano());
    if (start == 0) {
      throw new RejectedSpanException(RejectReason.NO_START);
    }
    return start;
  }

  // OTLP times are unsigned: a negative value is after 2262.
  private static long time(long nanos) throws RejectedSpanException {
    if (nanos < 0) {
      throw new RejectedSpanException(RejectReason.FAR_TIME);
    }
    return nanos;
  }

  private static List<Event> events(io.opentelemetry.proto.trace.v1.Span from)
      throws RejectedSpanException {
    List<Event> events = new ArrayList<>(from.getEventsCount());
    for (io.opentelemetry.proto.trace.v1.Span.Event event : from.getEventsList()) {
      events.add(
          new Event(
              event.getName(),
              time(event.getTimeUnixNano()),
              ValueDecoder.attributes(event.getAttributesList()),
              event.getDroppedAttributesCount()));
    }
    return events;
  }

  // Links with invalid ids count as dropped.
  private static List<Link> links(io.opentelemetry.proto.trace.v1.Span from)
      throws RejectedSpanException {
    List<Link> links = new ArrayList<>(from.getLinksCount());
    for (io.opentelemetry.proto.trace.v1.Span.Link link : from.getLinksList()) {
      Optional<TraceId> traceId = traceId(link.getTraceId());
      Optional<SpanId> spanId = spanId(link.getSpanId());
      if (traceId.isPresent() && spanId.isPresent()) {
        List<Attribute> attributes = ValueDecoder.attributes(link.getAttributesList());
        links.add(
            new Link(
                traceId.get(),
                spanId.get(),
                link.getTraceState(),
                attributes,
                link.getDroppedAttributesCount()));
      }
    }
    return links;
  }

  private static SpanKind kind(io.opentelemetry.proto.trace.v1.Span.SpanKind kind) {
    return switch (kind) {
      case SPAN_KIND_INTERNAL -> SpanKind.INTERNAL;
      case SPAN_KIND_SERVER -> SpanKind.SERVER;
      case SPAN_KIND_CLIENT -> SpanKind.CLIENT;
      case SPAN_KIND_PRODUCER -> SpanKind.PRODUCER;
      case SPAN_KIND_CONSUMER -> SpanKind.CONSUMER;
      case SPAN_KIND_UNSPECIFIED, UNRECOGNIZED -> SpanKind.UNSPECIFIED;
    };
  }

  private static Status status(io.opentelemetry.proto.trace.v1.Status from) {
    return switch (from.getCode()) {
      case STATUS_CODE_OK -> new Status(Status.Code.OK, from.getMessage());
      case STATUS_CODE_ERROR -> new Status(Status.Code.ERROR, from.getMessage());
      case STATUS_CODE_UNSET, UNRECOGNIZED -> new Status(Status.Code.UNSET, from.getMessage());
    };
  }
}
