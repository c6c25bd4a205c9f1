package io.meshspan.sdk.engine;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.ExceptionEventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The fields of a span, without those that differ between runs: IDs and the current time. */
final class NormalizedSpan {
  private NormalizedSpan() {}

  static Map<String, Object> by(SpanData span) {
    Map<String, Object> fields = new TreeMap<>();
    fields.put("name", span.getName());
    fields.put("kind", span.getKind());
    fields.put("status", span.getStatus());
    fields.put("start", time(span.getStartEpochNanos()));
    fields.put("end", time(span.getEndEpochNanos()));
    fields.put("has ended", span.hasEnded());
    fields.put("flags", span.getSpanContext().getTraceFlags());
    fields.put("trace state", span.getSpanContext().getTraceState().asMap());
    fields.put("remote", span.getSpanContext().isRemote());
    fields.put("valid", span.getSpanContext().isValid());
    fields.put("parent", context(span.getParentSpanContext()));
    fields.put(
        "in its parent's trace",
        span.getTraceId().equals(span.getParentSpanContext().getTraceId()));
    fields.put("attributes", attributes(span.getAttributes()));
    fields.put("attributes said", span.getTotalAttributeCount());
    fields.put("events", span.getEvents().stream().map(NormalizedSpan::event).toList());
    fields.put("events said", span.getTotalRecordedEvents());
    fields.put("links", span.getLinks().stream().map(NormalizedSpan::link).toList());
    fields.put("links said", span.getTotalRecordedLinks());
    fields.put("resource", span.getResource());
    fields.put("scope", span.getInstrumentationScopeInfo());
    fields.put("library", library(span));
    return fields;
  }

  @SuppressWarnings("deprecation") // old exporters still use it
  private static Object library(SpanData span) {
    return span.getInstrumentationLibraryInfo();
  }

  private static List<?> event(EventData event) {
    return List.of(
        event.getName(),
        time(event.getEpochNanos()),
        attributes(event.getAttributes()),
        event.getTotalAttributeCount(),
        event instanceof ExceptionEventData thrown
            ? thrown.getException().toString()
            : "no exception");
  }

  static List<?> link(LinkData link) {
    return List.of(
        context(link.getSpanContext()),
        attributes(link.getAttributes()),
        link.getTotalAttributeCount());
  }

  static List<?> context(SpanContext context) {
    return List.of(
        context.getTraceId(),
        context.getSpanId(),
        context.getTraceFlags(),
        context.getTraceState().asMap(),
        context.isRemote());
  }

  static Map<?, ?> attributes(Attributes attributes) {
    return Map.copyOf(attributes.asMap());
  }

  private static Object time(long nanos) {
    return nanos < RandomCalls.LATEST ? nanos : "now";
  }
}
