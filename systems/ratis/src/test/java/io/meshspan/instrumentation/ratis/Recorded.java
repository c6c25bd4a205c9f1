package io.meshspan.instrumentation.ratis;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** An OpenTelemetry SDK with an in-memory exporter. */
final class Recorded {
  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  final OpenTelemetrySdk openTelemetry =
      OpenTelemetrySdk.builder()
          .setTracerProvider(
              SdkTracerProvider.builder()
                  .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                  .build())
          .build();

  List<SpanData> spans(String name) {
    return exporter.getFinishedSpanItems().stream()
        .filter(span -> span.getName().equals(name))
        .toList();
  }

  /** The spans with this name that link to the request. */
  List<SpanData> linkedTo(Span request, String name) {
    String id = request.getSpanContext().getSpanId();
    return spans(name).stream()
        .filter(
            span ->
                span.getLinks().stream()
                    .anyMatch(link -> link.getSpanContext().getSpanId().equals(id)))
        .toList();
  }

  /** The span IDs of all requests to which spans with this name link. */
  Set<String> requestsLinkedBy(String name) {
    return spans(name).stream()
        .flatMap(span -> span.getLinks().stream())
        .map(link -> link.getSpanContext().getSpanId())
        .collect(Collectors.toSet());
  }

  Span request(String name) {
    return openTelemetry.getTracer("application").spanBuilder(name).setNoParent().startSpan();
  }

  static Object value(SpanData span, String attribute) {
    return span.getAttributes().asMap().entrySet().stream()
        .filter(entry -> entry.getKey().getKey().equals(attribute))
        .map(java.util.Map.Entry::getValue)
        .findFirst()
        .orElse(null);
  }

  static long number(SpanData span, String attribute) {
    Long value = span.getAttributes().get(AttributeKey.longKey(attribute));
    return value == null ? -1 : value;
  }
}
