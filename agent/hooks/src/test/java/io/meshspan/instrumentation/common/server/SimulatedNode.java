package io.meshspan.instrumentation.common.server;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A server whose reporter a test drives, round by round. */
final class Node {
  final Reporter reporter;
  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  private final Meshspan meshspan =
      Meshspan.of(
          OpenTelemetrySdk.builder()
              .setTracerProvider(
                  SdkTracerProvider.builder()
                      .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                      .build())
              .build());
  private long skipped;

  Node(long id) {
    reporter = new Reporter(new ServerIdentity("db", id, "cluster"));
  }

  long now() {
    return System.nanoTime() + skipped;
  }

  /** Lets time pass without a round. */
  void standStill(double seconds) {
    skipped += (long) (seconds * Reporter.SECOND);
  }

  /** Runs the rounds of some seconds, each after an action. */
  void run(double seconds, Runnable action) {
    for (int round = 0; round < 2 * seconds; round++) {
      action.run();
      skipped += Reporter.ROUND;
      reporter.runRound(
          new NodeSpans(reporter.identity(), meshspan, now(), Instant.now().plusNanos(skipped)));
    }
  }

  void run(double seconds) {
    run(seconds, () -> {});
  }

  List<SpanData> spans(String name) {
    return exporter.getFinishedSpanItems().stream()
        .filter(span -> span.getName().equals(name))
        .toList();
  }

  /** Of each span of a name, the values that it has of some attributes. */
  List<String> values(String name, String... keys) {
    return spans(name).stream().map(span -> values(span, keys)).toList();
  }

  private static String values(SpanData span, String... keys) {
    Map<String, Object> all = new HashMap<>();
    span.getAttributes()
        .forEach((AttributeKey<?> key, Object value) -> all.put(key.getKey(), value));
    return Stream.of(keys)
        .map(all::get)
        .filter(Objects::nonNull)
        .map(String::valueOf)
        .collect(Collectors.joining(" "));
  }
}
