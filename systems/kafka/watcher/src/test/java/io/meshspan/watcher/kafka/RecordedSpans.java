package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.api.Meshspan;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the spans of a test, at times that it chooses. */
final class RecordedSpans {
  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  private final Meshspan meshspan =
      Meshspan.of(
          OpenTelemetrySdk.builder()
              .setTracerProvider(
                  SdkTracerProvider.builder()
                      .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                      .build())
              .build());

  BrokerSpans at(long second) {
    return new BrokerSpans(
        meshspan, "cluster", second * SECOND, Instant.ofEpochSecond(1_800_000_000 + second));
  }

  /** For each span of this name, the values of the attributes whose keys end with these words. */
  List<String> of(String name, String... keys) {
    return exporter.getFinishedSpanItems().stream()
        .filter(each -> each.getName().equals(name))
        .map(
            span -> Stream.of(keys).map(key -> valueOf(span, key)).collect(Collectors.joining(" ")))
        .toList();
  }

  private static String valueOf(SpanData span, String key) {
    return span.getAttributes().asMap().entrySet().stream()
        .filter(each -> each.getKey().getKey().endsWith("." + key))
        .map(each -> each.getValue().toString())
        .findFirst()
        .orElse("-");
  }
}
