package io.meshspan.backend.receive.zipkin;

import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.backend.receive.ingest.SpanTags;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanFragment.Shared;
import io.meshspan.store.model.SpanFragment.TimeSource;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;

/**
 * A Zipkin span that is being decoded.
 *
 * <p>Source: Zipkin's data model.
 */
final class ZipkinSpan {
  private final Map<String, String> tags = new LinkedHashMap<>();
  private final List<Annotation> annotations = new ArrayList<>();
  private Optional<TraceId> traceId = Optional.empty();
  private Optional<SpanId> id = Optional.empty();
  private Optional<SpanId> parent = Optional.empty();
  private String name = "";
  private SpanKind kind = SpanKind.UNSPECIFIED;
  private Shared shared = Shared.UNKNOWN; // version 1 has no such field
  private long startMicros;
  private long durationMicros;
  private Endpoint local = Endpoint.NONE;
  private Endpoint remote = Endpoint.NONE;

  record Annotation(long micros, String value) {}

  /**
   * One side of a call.
   *
   * @param address "" if unknown
   * @param port 0 if unknown
   */
  record Endpoint(String service, String address, long port) {
    static final Endpoint NONE = new Endpoint("", "", 0);

    /** Returns "" for bytes that are not an address, rather than rejecting the span. */
    static String addressOf(byte[] bytes) {
      try {
        return NetUtil.toAddressString(InetAddress.getByAddress(bytes));
      } catch (UnknownHostException e) {
        return "";
      }
    }
  }

  /** A new span with the same ids and name. */
  ZipkinSpan sibling() {
    return new ZipkinSpan().ids(traceId, id, parent).name(name);
  }

  ZipkinSpan ids(Optional<TraceId> newTraceId, Optional<SpanId> newId, Optional<SpanId> newParent) {
    traceId = newTraceId;
    id = newId;
    parent = newParent;
    return this;
  }

  ZipkinSpan name(String newName) {
    name = newName;
    return this;
  }

  ZipkinSpan kind(SpanKind newKind) {
    kind = newKind;
    return this;
  }

  ZipkinSpan shared(Shared newShared) {
    shared = newShared;
    return this;
  }

  ZipkinSpan time(long newStartMicros, long newDurationMicros) {
    startMicros = newStartMicros;
    durationMicros = newDurationMicros;
    return this;
  }

  ZipkinSpan local(Endpoint newLocal) {
    local = newLocal;
    return this;
  }

  ZipkinSpan remote(Endpoint newRemote) {
    remote = newRemote;
    return this;
  }

  void add(Annotation annotation) {
    annotations.add(annotation);
  }

  void tag(String key, String value) {
    tags.put(key, value);
  }

  Span toSpan(int maxBytes) throws RejectedSpanException {
    TraceId trace = traceId.orElseThrow(() -> new RejectedSpanException(RejectReason.TRACE_ID));
    SpanId span = id.orElseThrow(() -> new RejectedSpanException(RejectReason.SPAN_ID));
    if (startMicros < 0) {
      throw new RejectedSpanException(RejectReason.NO_START);
    }
    if (size() > maxBytes) {
      throw new RejectedSpanException(RejectReason.TOO_LARGE);
    }
    // Zipkin has no internal kind; OpenTelemetry's Collector writes it as a tag.
    if (kind == SpanKind.UNSPECIFIED && tags.remove("span.kind", "internal")) {
      kind = SpanKind.INTERNAL;
    }
    List<Attribute> attributes = new ArrayList<>();
    tags.forEach((key, value) -> attributes.add(Attribute.of(key, value)));
    SpanTags spanTags = new SpanTags(attributes);
    Status status = spanTags.takeStatus(spanTags.take("error"));
    Scope scope = spanTags.takeScope();
    addAddress(local, "network.local", attributes);
    if (!remote.service().isEmpty()) {
      attributes.add(Attribute.of("peer.service", remote.service()));
    }
    addAddress(remote, "network.peer", attributes);
    return withTimes(Span.builder(trace, span, name))
        .parent(parent.filter(other -> !other.equals(span)))
        .kind(kind)
        .status(status)
        .attributes(attributes)
        .events(events())
        .scope(scope)
        .resource(
            local.service().isEmpty()
                ? new Resource(List.of())
                : Resource.ofService(local.service()))
        .build();
  }

  private SpanBuilder withTimes(SpanBuilder span) throws RejectedSpanException {
    long start = startMicros;
    long end = startMicros;
    TimeSource startSource = TimeSource.REPORTED;
    TimeSource endSource = TimeSource.NONE;
    if (startMicros == 0) {
      LongSummaryStatistics annotated =
          annotations.stream()
              .mapToLong(Annotation::micros)
              .filter(at -> at > 0)
              .summaryStatistics();
      boolean hasTimes = annotated.getCount() > 0;
      // A fragment with only tags has no time. Use the current time until its span arrives.
      start = hasTimes ? annotated.getMin() : System.currentTimeMillis() * 1_000;
      end = hasTimes ? annotated.getMax() : start;
      startSource = hasTimes ? TimeSource.EVENTS : TimeSource.NONE;
      endSource = startSource;
    }
    if (durationMicros > 0) {
      end = start + durationMicros;
      endSource = TimeSource.REPORTED;
    }
    return span.times(SpanTags.nanos(start), SpanTags.nanos(end))
        .fragment(Optional.of(new SpanFragment(startSource, endSource, shared)));
  }

  private List<Event> events() throws RejectedSpanException {
    List<Event> events = new ArrayList<>(annotations.size());
    for (Annotation each : annotations) {
      events.add(new Event(each.value(), SpanTags.nanos(each.micros()), List.of(), 0));
    }
    return events;
  }

  private static void addAddress(Endpoint endpoint, String prefix, List<Attribute> to) {
    if (!endpoint.address().isEmpty()) {
      to.add(Attribute.of(prefix + ".address", endpoint.address()));
    }
    if (endpoint.port() != 0) {
      to.add(Attribute.of(prefix + ".port", endpoint.port()));
    }
  }

  private long size() {
    long size = (long) name.length() + local.service().length() + local.address().length();
    size += remote.service().length() + remote.address().length();
    for (Map.Entry<String, String> tag : tags.entrySet()) {
      size += tag.getKey().length() + tag.getValue().length();
    }
    for (Annotation each : annotations) {
      size += each.value().length() + Long.BYTES;
    }
    return size;
  }
}
