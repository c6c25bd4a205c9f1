package io.meshspan.sdk.otlp;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Encodes spans as an {@code ExportTraceServiceRequest}, with the same fields as OpenTelemetry's
 * exporter. Never throws; invalid IDs are omitted. Thread-safe.
 */
public final class OtlpWriter {
  static final int HAS_REMOTE_BIT = 0x100;
  static final int REMOTE_BIT = 0x200;

  // Typical sizes; the buffer grows if necessary.
  private static final int BYTES_OF_REQUEST = 512;
  private static final int BYTES_OF_SPAN = 320;
  private static final int BYTES_OF_LENGTH = 2; // for spans of 128 bytes to 16 KB

  private OtlpWriter() {}

  /** Encodes a request. Spans keep their order within a resource and scope. */
  public static byte[] request(Collection<SpanData> spans) {
    ProtobufWriter out = writerOf(spans.size());
    write(spans, out);
    return out.toBytes();
  }

  static ProtobufWriter writerOf(int spans) {
    return new ProtobufWriter(BYTES_OF_REQUEST + BYTES_OF_SPAN * spans);
  }

  static void write(Collection<SpanData> spans, ProtobufWriter out) {
    grouped(spans)
        .forEach(
            (resource, scopes) -> {
              int ofResource = out.begin(1);
              resource(resource, out);
              scopes.forEach((scope, inScope) -> scopeSpans(scope, inScope, out));
              out.text(3, orEmpty(resource.getSchemaUrl()));
              out.end(ofResource);
            });
  }

  private static Map<Resource, Map<InstrumentationScopeInfo, List<SpanData>>> grouped(
      Collection<SpanData> spans) {
    Map<Resource, Map<InstrumentationScopeInfo, List<SpanData>>> grouped = new LinkedHashMap<>();
    SpanData before = null;
    List<SpanData> group = List.of();
    for (SpanData span : spans) {
      if (before == null || !isOfSameObjects(span, before)) { // avoids computing hashes
        group =
            grouped
                .computeIfAbsent(span.getResource(), resource -> new LinkedHashMap<>())
                .computeIfAbsent(span.getInstrumentationScopeInfo(), scope -> new ArrayList<>());
      }
      group.add(span);
      before = span;
    }
    return grouped;
  }

  @SuppressWarnings("ReferenceEquality") // equal ones are found by the map
  private static boolean isOfSameObjects(SpanData span, SpanData other) {
    return span.getResource() == other.getResource()
        && span.getInstrumentationScopeInfo() == other.getInstrumentationScopeInfo();
  }

  private static void resource(Resource resource, ProtobufWriter out) {
    int begin = out.begin(1);
    ValueWriter.attributes(1, resource.getAttributes(), out);
    out.end(begin);
  }

  private static void scopeSpans(
      InstrumentationScopeInfo scope, List<SpanData> spans, ProtobufWriter out) {
    int ofScope = out.begin(2);
    int begin = out.begin(1);
    out.text(1, scope.getName());
    out.text(2, orEmpty(scope.getVersion()));
    ValueWriter.attributes(3, scope.getAttributes(), out);
    out.end(begin);
    for (SpanData span : spans) {
      span(span, out);
    }
    out.text(3, orEmpty(scope.getSchemaUrl()));
    out.end(ofScope);
  }

  private static void span(SpanData span, ProtobufWriter out) {
    int begin = out.begin(2, BYTES_OF_LENGTH);
    // Spans with numeric IDs do not need a context for this.
    Object context = span instanceof NumericIds ? span : span.getSpanContext();
    context(context, out);
    SpanContext parent = span.getParentSpanContext();
    if (parent.isValid()) {
      spanId(4, parent, out);
    }
    out.repeatedText(5, span.getName());
    out.uint32(6, number(span.getKind()));
    out.fixed64(7, span.getStartEpochNanos());
    out.fixed64(8, span.getEndEpochNanos());
    Attributes attributes = span.getAttributes();
    ValueWriter.attributes(9, attributes, out);
    out.uint32(10, span.getTotalAttributeCount() - attributes.size());
    events(span, out);
    links(span, out);
    status(span.getStatus(), out);
    out.fixed32(16, flags(context, parent.isRemote()));
    out.end(begin, BYTES_OF_LENGTH);
  }

  private static void events(SpanData span, ProtobufWriter out) {
    List<EventData> events = span.getEvents();
    for (int i = 0; i < events.size(); i++) { // usually empty: avoids allocating an iterator
      event(events.get(i), out);
    }
    out.uint32(12, span.getTotalRecordedEvents() - events.size());
  }

  private static void links(SpanData span, ProtobufWriter out) {
    List<LinkData> links = span.getLinks();
    for (int i = 0; i < links.size(); i++) {
      link(links.get(i), out);
    }
    out.uint32(14, span.getTotalRecordedLinks() - links.size());
  }

  private static void status(StatusData status, ProtobufWriter out) {
    if (status == StatusData.unset()) { // the usual case
      out.emptyMessage(15);
      return;
    }
    int begin = out.begin(15);
    out.text(2, orEmpty(status.getDescription()));
    out.uint32(3, number(status.getStatusCode()));
    out.end(begin);
  }

  private static int number(SpanKind kind) {
    return switch (kind) {
      case INTERNAL -> 1;
      case SERVER -> 2;
      case CLIENT -> 3;
      case PRODUCER -> 4;
      case CONSUMER -> 5;
    };
  }

  private static int number(StatusCode code) {
    return switch (code) {
      case UNSET -> 0;
      case OK -> 1;
      case ERROR -> 2;
    };
  }

  private static void event(EventData event, ProtobufWriter out) {
    int begin = out.begin(11);
    out.fixed64(1, event.getEpochNanos());
    out.text(2, event.getName());
    ValueWriter.attributes(3, event.getAttributes(), out);
    out.uint32(4, event.getTotalAttributeCount() - event.getAttributes().size());
    out.end(begin);
  }

  private static void link(LinkData link, ProtobufWriter out) {
    int begin = out.begin(13);
    SpanContext to = link.getSpanContext();
    context(to, out);
    ValueWriter.attributes(4, link.getAttributes(), out);
    out.uint32(5, link.getTotalAttributeCount() - link.getAttributes().size());
    out.fixed32(6, flags(to, to.isRemote()));
    out.end(begin);
  }

  private static int flags(Object context, boolean remote) {
    byte traceFlags =
        context instanceof NumericIds ids
            ? ids.flags()
            : ((SpanContext) context).getTraceFlags().asByte();
    int flags = (traceFlags & 0xFF) | HAS_REMOTE_BIT;
    return remote ? flags | REMOTE_BIT : flags;
  }

  /** Writes the context of a span or link: either {@link NumericIds} or a {@link SpanContext}. */
  private static void context(Object context, ProtobufWriter out) {
    if (context instanceof NumericIds ids) {
      out.presentId(1, ids.traceIdHigh(), ids.traceIdLow());
      out.presentId(2, ids.spanIdBits());
      out.text(3, traceState(ids.state()));
    } else {
      SpanContext texts = (SpanContext) context;
      id(1, texts.getTraceId(), 16, out);
      id(2, texts.getSpanId(), 8, out);
      out.text(3, traceState(texts.getTraceState()));
    }
  }

  private static void spanId(int field, SpanContext context, ProtobufWriter out) {
    if (context instanceof NumericIds ids) {
      out.presentId(field, ids.spanIdBits());
    } else {
      id(field, context.getSpanId(), 8, out);
    }
  }

  private static void id(int field, String hex, int size, ProtobufWriter out) {
    if (hex.length() == 2 * size && hex.chars().allMatch(HexFormat::isHexDigit)) {
      out.presentBytes(field, HexFormat.of().parseHex(hex));
    }
  }

  private static String traceState(TraceState state) {
    if (state.isEmpty()) {
      return "";
    }
    StringJoiner members = new StringJoiner(",");
    state.forEach((key, value) -> members.add(key + '=' + value));
    return members.toString();
  }

  /** OpenTelemetry returns null for absent texts. */
  private static String orEmpty(String text) {
    return text == null ? "" : text;
  }
}
