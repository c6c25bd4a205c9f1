package io.meshspan.sdk.jaeger;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.Value;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Writes spans and resources as structs of {@code jaeger.thrift}. Kind, status, scope, trace state
 * and dropped counts become tags; timestamps are in microseconds, lists in JSON.
 *
 * <p>Source: OpenTelemetry specification, "OpenTelemetry to Jaeger Transformation" and "Mapping to
 * non-OTLP formats".
 */
final class JaegerSpanWriter {
  private static final AttributeKey<String> SERVICE = AttributeKey.stringKey("service.name");
  private static final long NANOS_PER_MICRO = 1_000;
  private static final int FOLLOWS_FROM = 1;
  private static final int SAMPLED = 1; // Jaeger's flag 2 is "debug", W3C's is "random trace ID"

  private final ThriftWriter out;

  JaegerSpanWriter(ThriftWriter out) {
    this.out = out;
  }

  /** The fields of a {@code Process}. */
  void process(Resource resource) {
    Attributes attributes = resource.getAttributes();
    String service = attributes.get(SERVICE);
    Tags tags = new Tags();
    attributes.forEach(
        (key, value) -> {
          if (!key.equals(SERVICE)) {
            tags.add(key.getKey(), value);
          }
        });
    out.text(1, service == null ? "unknown_service:java" : service);
    tags.write(2);
  }

  /** The fields of a {@code Span}. */
  void span(SpanData span) {
    SpanContext context = span.getSpanContext();
    traceId(context, 1);
    out.int64(3, number(context.getSpanId(), 0));
    SpanContext parent = span.getParentSpanContext();
    out.int64(4, parent.isValid() ? number(parent.getSpanId(), 0) : 0);
    out.text(5, span.getName());
    references(span.getLinks());
    out.int32(7, context.isSampled() ? SAMPLED : 0);
    long start = span.getStartEpochNanos();
    out.int64(8, start / NANOS_PER_MICRO);
    out.int64(9, Math.max(0, span.getEndEpochNanos() - start) / NANOS_PER_MICRO);
    tags(span).write(10);
    logs(span.getEvents());
  }

  private void references(List<LinkData> links) {
    if (links.isEmpty()) {
      return;
    }
    out.structs(6, links.size());
    for (LinkData link : links) {
      out.element();
      out.int32(1, FOLLOWS_FROM);
      traceId(link.getSpanContext(), 2);
      out.int64(4, number(link.getSpanContext().getSpanId(), 0));
      out.end();
    }
  }

  private void traceId(SpanContext context, int lowField) {
    out.int64(lowField, number(context.getTraceId(), 16));
    out.int64(lowField + 1, number(context.getTraceId(), 0));
  }

  private static long number(String hex, int from) {
    return HexFormat.fromHexDigitsToLong(hex, from, from + 16);
  }

  private Tags tags(SpanData span) {
    Tags tags = new Tags();
    InstrumentationScopeInfo scope = span.getInstrumentationScopeInfo();
    tags.addText("otel.scope.name", scope.getName());
    tags.addText("otel.scope.version", scope.getVersion());
    span.getAttributes().forEach((key, value) -> tags.add(key.getKey(), value));
    tags.add("span.kind", span.getKind().name().toLowerCase(Locale.ROOT));
    StatusCode status = span.getStatus().getStatusCode();
    if (status != StatusCode.UNSET) {
      tags.add("otel.status_code", status.name());
      tags.addText("otel.status_description", span.getStatus().getDescription());
    }
    if (status == StatusCode.ERROR) {
      tags.add("error", true);
    }
    StringJoiner state = new StringJoiner(",");
    span.getSpanContext().getTraceState().forEach((key, value) -> state.add(key + '=' + value));
    tags.addText("w3c.tracestate", state.toString());
    tags.addCount(
        "otel.dropped_attributes_count",
        span.getTotalAttributeCount() - span.getAttributes().size());
    tags.addCount(
        "otel.dropped_events_count", span.getTotalRecordedEvents() - span.getEvents().size());
    tags.addCount(
        "otel.dropped_links_count", span.getTotalRecordedLinks() - span.getLinks().size());
    return tags;
  }

  private void logs(List<EventData> events) {
    if (events.isEmpty()) {
      return;
    }
    out.structs(11, events.size());
    for (EventData event : events) {
      Tags fields = new Tags();
      if (event.getAttributes().get(AttributeKey.stringKey("event")) == null) {
        fields.add("event", event.getName());
      }
      event.getAttributes().forEach((key, value) -> fields.add(key.getKey(), value));
      fields.addCount(
          "otel.event.dropped_attributes_count",
          event.getTotalAttributeCount() - event.getAttributes().size());
      out.element();
      out.int64(1, event.getEpochNanos() / NANOS_PER_MICRO);
      fields.write(2);
      out.end();
    }
  }

  /** Collects tags, since a Thrift list starts with its size. */
  private final class Tags {
    private static final int STRING = 0;
    private static final int DOUBLE = 1;
    private static final int BOOL = 2;
    private static final int LONG = 3;
    private static final int BINARY = 4;

    private final List<Runnable> writers = new ArrayList<>();

    void addText(String key, String value) {
      if (value != null && !value.isEmpty()) {
        add(key, value);
      }
    }

    void addCount(String key, int count) {
      if (count > 0) {
        add(key, (long) count);
      }
    }

    void add(String key, Object value) {
      writers.add(() -> tag(key, value));
    }

    void write(int field) {
      out.structs(field, writers.size());
      writers.forEach(Runnable::run);
    }

    private void tag(String key, Object value) {
      out.element();
      out.text(1, key);
      if (value instanceof Boolean truth) {
        out.int32(2, BOOL);
        out.bool(5, truth);
      } else if (value instanceof Long integer) {
        out.int32(2, LONG);
        out.int64(6, integer);
      } else if (value instanceof Double real) {
        out.int32(2, DOUBLE);
        out.real(4, real);
      } else if (value instanceof Value<?> any && any.getValue() instanceof ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        out.int32(2, BINARY);
        out.bytes(7, bytes);
      } else {
        out.int32(2, STRING);
        out.bytes(3, text(value).getBytes(UTF_8));
      }
      out.end();
    }

    private static String text(Object value) {
      if (value instanceof List<?> list) {
        return Value.of(list.stream().map(Tags::element).toList()).asString();
      }
      return value instanceof Value<?> any ? any.asString() : value.toString();
    }

    private static Value<?> element(Object value) {
      if (value instanceof Long integer) {
        return Value.of(integer);
      } else if (value instanceof Double real) {
        return Value.of(real);
      }
      return value instanceof Boolean truth ? Value.of(truth) : Value.of(String.valueOf(value));
    }
  }
}
