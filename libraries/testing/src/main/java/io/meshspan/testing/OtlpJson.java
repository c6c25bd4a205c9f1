package io.meshspan.testing;

import static io.meshspan.diagram.DiagramFormat.quote;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes a span as a line of OTLP JSON. OpenTelemetry's own writer is not public API. */
final class OtlpJson {
  private OtlpJson() {}

  static String of(SpanData span) {
    StatusCode status = span.getStatus().getStatusCode();
    return """
    {"resourceSpans":[{"resource":{"attributes":%s},"scopeSpans":[{"scope":{"name":%s},"spans":[\
    {"traceId":"%s","spanId":"%s","parentSpanId":"%s","name":%s,"kind":"SPAN_KIND_%s",\
    "startTimeUnixNano":"%s","endTimeUnixNano":"%s","attributes":%s,"events":%s,"links":%s,\
    "status":{"code":"STATUS_CODE_%s","message":%s}}]}]}]}\
    """
        .formatted(
            of(span.getResource().getAttributes()),
            quote(span.getInstrumentationScopeInfo().getName()),
            span.getTraceId(),
            span.getSpanId(),
            span.getParentSpanContext().isValid() ? span.getParentSpanId() : "",
            quote(span.getName()),
            span.getKind(),
            span.getStartEpochNanos(),
            span.getEndEpochNanos(),
            of(span.getAttributes()),
            array(
                span.getEvents(),
                it ->
                    "{\"name\":%s,\"timeUnixNano\":\"%s\",\"attributes\":%s}"
                        .formatted(
                            quote(it.getName()), it.getEpochNanos(), of(it.getAttributes()))),
            array(
                span.getLinks(),
                it ->
                    "{\"traceId\":\"%s\",\"spanId\":\"%s\",\"attributes\":%s}"
                        .formatted(
                            it.getSpanContext().getTraceId(),
                            it.getSpanContext().getSpanId(),
                            of(it.getAttributes()))),
            status,
            quote(span.getStatus().getDescription()));
  }

  private static String of(Attributes attributes) {
    return array(
        attributes.asMap().entrySet(),
        it ->
            "{\"key\":"
                + quote(it.getKey().getKey())
                + ",\"value\":"
                + valueOf(it.getValue())
                + "}");
  }

  private static String valueOf(Object value) {
    if (value instanceof List<?> list) {
      return "{\"arrayValue\":{\"values\":" + array(list, OtlpJson::valueOf) + "}}";
    } else if (value instanceof Boolean) {
      return "{\"boolValue\":" + value + "}";
    }
    String type = value instanceof Long ? "int" : value instanceof Double ? "double" : "string";
    return "{\"" + type + "Value\":" + quote(String.valueOf(value)) + "}";
  }

  private static <T> String array(Collection<T> items, Function<T, String> json) {
    return items.stream().map(json).collect(Collectors.joining(",", "[", "]"));
  }
}
