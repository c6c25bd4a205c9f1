package io.meshspan.backend.api.jaeger;

import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.query.search.SharedSpanIds;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes traces as Jaeger's JSON. Times are whole microseconds, rounded down. */
final class JaegerTraceJson {
  private static final long NANOS_PER_MICRO = 1_000;

  private JaegerTraceJson() {}

  /** 32 digits, or 16 for a 64-bit id. */
  static String hex(TraceId id) {
    return id.high() == 0 ? id.hex().substring(16) : id.hex();
  }

  static void write(Trace trace, JsonGenerator json) throws IOException {
    String traceId = hex(trace.id());
    Map<Resource, String> processes = new LinkedHashMap<>();
    json.writeStartObject();
    json.writeStringField("traceID", traceId);
    json.writeArrayFieldStart("spans");
    for (Span span : SharedSpanIds.separate(trace).spans()) {
      String next = "p" + (processes.size() + 1);
      String process = processes.computeIfAbsent(span.resource(), any -> next);
      writeSpan(span, traceId, process, json);
    }
    json.writeEndArray();
    json.writeObjectFieldStart("processes");
    for (Map.Entry<Resource, String> process : processes.entrySet()) {
      json.writeObjectFieldStart(process.getValue());
      json.writeStringField("serviceName", process.getKey().service());
      JaegerTags.write("tags", withoutServiceName(process.getKey()), json);
      json.writeEndObject();
    }
    json.writeEndObject();
    json.writeNullField("warnings");
    json.writeEndObject();
  }

  private static List<Attribute> withoutServiceName(Resource resource) {
    return resource.attributes().stream()
        .filter(attribute -> !attribute.key().equals("service.name"))
        .toList();
  }

  private static void writeSpan(Span span, String traceId, String process, JsonGenerator json)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("traceID", traceId);
    json.writeStringField("spanID", span.spanId().hex());
    json.writeStringField("operationName", span.name());
    writeReferences(span, traceId, json);
    json.writeNumberField("startTime", span.startEpochNanos() / NANOS_PER_MICRO);
    json.writeNumberField("duration", span.durationNanos() / NANOS_PER_MICRO);
    JaegerTags.write("tags", JaegerTags.of(span), json);
    json.writeArrayFieldStart("logs");
    for (Event event : span.events()) {
      json.writeStartObject();
      json.writeNumberField("timestamp", event.epochNanos() / NANOS_PER_MICRO);
      JaegerTags.write("fields", JaegerTags.of(event), json);
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeStringField("processID", process);
    List<String> warnings = ClockWarnings.of(span).map(AttributeValue::text).toList();
    json.writePOJOField("warnings", warnings.isEmpty() ? null : warnings);
    json.writeEndObject();
  }

  private static void writeReferences(Span span, String traceId, JsonGenerator json)
      throws IOException {
    json.writeArrayFieldStart("references");
    if (span.parent().isPresent()) {
      boolean follows =
          span.links().stream()
              .anyMatch(link -> isToParent(link, span) && is("follows_from", link));
      writeReference(follows ? "FOLLOWS_FROM" : "CHILD_OF", traceId, span.parent().get(), json);
    }
    for (Link link : span.links()) {
      if (!isToParent(link, span)) {
        String type = is("child_of", link) ? "CHILD_OF" : "FOLLOWS_FROM";
        writeReference(type, hex(link.traceId()), link.spanId(), json);
      }
    }
    json.writeEndArray();
  }

  private static boolean isToParent(Link link, Span span) {
    return link.traceId().equals(span.traceId())
        && span.parent().filter(link.spanId()::equals).isPresent();
  }

  private static boolean is(String referenceType, Link link) {
    return link.attributes().contains(Attribute.of("opentracing.ref_type", referenceType));
  }

  private static void writeReference(String type, String traceId, SpanId spanId, JsonGenerator json)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("refType", type);
    json.writeStringField("traceID", traceId);
    json.writeStringField("spanID", spanId.hex());
    json.writeEndObject();
  }
}
