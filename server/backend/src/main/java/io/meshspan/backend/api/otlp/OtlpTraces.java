package io.meshspan.backend.api.otlp;

import com.google.protobuf.ByteString;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Converts traces to OTLP messages: spans are grouped by resource, then by scope. The message of a
 * span is built when it is written, so that a large trace is never held twice.
 */
public final class OtlpTraces {
  private OtlpTraces() {}

  /**
   * Splits a trace into messages, with its spans in the order of their start.
   *
   * @param maxBytes of a message, except for a single span that is larger
   * @param sink receives the messages until it returns false
   */
  public static void split(Trace trace, int maxBytes, Predicate<TracesData> sink) {
    Part part = new Part();
    for (io.meshspan.store.model.Span each : trace.spans()) {
      Span span = span(each);
      if (part.bytes > 0 && part.bytes + span.getSerializedSize() > maxBytes) {
        if (!sink.test(part.message())) {
          return;
        }
        part = new Part();
      }
      part.add(each, span);
    }
    var unused = sink.test(part.message());
  }

  private static final class Part {
    private final Map<io.meshspan.store.model.Resource, Map<Scope, ScopeSpans.Builder>> grouped =
        new LinkedHashMap<>();
    private long bytes;

    void add(io.meshspan.store.model.Span from, Span span) {
      grouped
          .computeIfAbsent(from.resource(), any -> new LinkedHashMap<>())
          .computeIfAbsent(from.scope(), any -> ScopeSpans.newBuilder())
          .addSpans(span);
      bytes += span.getSerializedSize();
    }

    TracesData message() {
      TracesData.Builder data = TracesData.newBuilder();
      grouped.forEach(
          (resource, byScope) -> {
            ResourceSpans.Builder ofResource =
                data.addResourceSpansBuilder().setResource(resource(resource));
            byScope.forEach(
                (scope, spans) -> ofResource.addScopeSpans(spans.setScope(scope(scope))));
          });
      return data.build();
    }
  }

  /** Writes a trace as elements of a list of {@code ResourceSpans}. */
  public static void write(Trace trace, ProtobufJson json) throws IOException {
    for (var ofResource : grouped(trace).entrySet()) {
      json.write(
          ResourceSpans.newBuilder().setResource(resource(ofResource.getKey())).build(),
          "scopeSpans",
          () -> {
            for (var ofScope : ofResource.getValue().entrySet()) {
              json.write(
                  ScopeSpans.newBuilder().setScope(scope(ofScope.getKey())).build(),
                  "spans",
                  () -> {
                    for (io.meshspan.store.model.Span each : ofScope.getValue()) {
                      json.write(span(each));
                    }
                  });
            }
          });
    }
  }

  static Map<io.meshspan.store.model.Resource, Map<Scope, List<io.meshspan.store.model.Span>>>
      grouped(Trace trace) {
    Map<io.meshspan.store.model.Resource, Map<Scope, List<io.meshspan.store.model.Span>>> grouped =
        new LinkedHashMap<>();
    for (io.meshspan.store.model.Span span : trace.spans()) {
      grouped
          .computeIfAbsent(span.resource(), any -> new LinkedHashMap<>())
          .computeIfAbsent(span.scope(), any -> new ArrayList<>())
          .add(span);
    }
    return grouped;
  }

  public static Resource resource(io.meshspan.store.model.Resource from) {
    return Resource.newBuilder().addAllAttributes(OtlpValues.attributes(from.attributes())).build();
  }

  public static InstrumentationScope scope(Scope from) {
    return InstrumentationScope.newBuilder()
        .setName(from.name())
        .setVersion(from.version())
        .addAllAttributes(OtlpValues.attributes(from.attributes()))
        .build();
  }

  public static Span span(io.meshspan.store.model.Span from) {
    Span.Builder to =
        Span.newBuilder()
            .setTraceId(bytes(from.traceId()))
            .setSpanId(bytes(from.spanId()))
            .setTraceState(from.traceState())
            .setFlags(from.flags())
            .setName(from.name())
            .setKindValue(OtlpValues.kind(from.kind()))
            .setStartTimeUnixNano(from.startEpochNanos())
            .setEndTimeUnixNano(from.endEpochNanos())
            .addAllAttributes(OtlpValues.attributes(from.attributes()))
            .setDroppedAttributesCount(from.dropped().attributes())
            .setDroppedEventsCount(from.dropped().events())
            .setDroppedLinksCount(from.dropped().links())
            .setStatus(
                Status.newBuilder()
                    .setCodeValue(OtlpValues.statusCode(from.status().code()))
                    .setMessage(from.status().message()));
    from.parent().ifPresent(parent -> to.setParentSpanId(bytes(parent)));
    from.events().forEach(event -> to.addEvents(event(event)));
    from.links().forEach(link -> to.addLinks(link(link)));
    return to.build();
  }

  private static Span.Event event(Event from) {
    return Span.Event.newBuilder()
        .setName(from.name())
        .setTimeUnixNano(from.epochNanos())
        .addAllAttributes(OtlpValues.attributes(from.attributes()))
        .setDroppedAttributesCount(from.droppedAttributes())
        .build();
  }

  private static Span.Link link(Link from) {
    return Span.Link.newBuilder()
        .setTraceId(bytes(from.traceId()))
        .setSpanId(bytes(from.spanId()))
        .setTraceState(from.traceState())
        .addAllAttributes(OtlpValues.attributes(from.attributes()))
        .setDroppedAttributesCount(from.droppedAttributes())
        .build();
  }

  private static ByteString bytes(TraceId id) {
    return ByteString.copyFrom(ByteBuffer.allocate(16).putLong(id.high()).putLong(id.low()).flip());
  }

  private static ByteString bytes(SpanId id) {
    return ByteString.copyFrom(ByteBuffer.allocate(8).putLong(id.bits()).flip());
  }
}
