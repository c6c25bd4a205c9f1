package io.meshspan.instrumentation.common.server;

import io.meshspan.api.Meshspan;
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

/**
 * A server's reporter on a manual clock, with the spans that it has created. The test runs the
 * rounds. A report that throws fails the test.
 */
public final class SimulatedNode {
  /** The clock overflows during most tests, as {@link System#nanoTime()} may. */
  private static final long START_NANOS = Long.MAX_VALUE - 3 * SpanReporter.SECOND;

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final SpanReporter reporter;
  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  private final Meshspan meshspan =
      Meshspan.of(
          OpenTelemetrySdk.builder()
              .setTracerProvider(
                  SdkTracerProvider.builder()
                      .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                      .build())
              .build());
  private long elapsed;

  public SimulatedNode(String system, String id) {
    reporter = new SpanReporter(new ServerIdentity(system, id, "cluster"), this::now);
    ServerHost.install(
        new ServerHost() {
          @Override
          public void warn(String message, Throwable failure) {
            throw new AssertionError(message, failure);
          }
        });
  }

  public SpanReporter reporter() {
    return reporter;
  }

  public long now() {
    return START_NANOS + elapsed;
  }

  /** The wall clock, for the timestamps of log entries. */
  public long epochMillis() {
    return START.plusNanos(elapsed).toEpochMilli();
  }

  /** Lets time pass without a round. */
  public void advanceMillis(long millis) {
    elapsed += millis * 1_000_000;
  }

  /** Runs the rounds of some seconds, each half a second after an action. */
  public void run(double seconds, Runnable action) {
    for (int round = 0; round < 2 * seconds; round++) {
      action.run();
      elapsed += SpanReporter.ROUND;
      reporter.runRound(
          new NodeSpans(reporter.identity(), meshspan, now(), START.plusNanos(elapsed)));
    }
  }

  public void run(double seconds) {
    run(seconds, () -> {});
  }

  public void clearSpans() {
    exporter.reset();
  }

  public List<SpanData> spans() {
    return exporter.getFinishedSpanItems();
  }

  public List<SpanData> spans(String name) {
    return spans().stream().filter(span -> span.getName().equals(name)).toList();
  }

  /**
   * Returns one line for each span of a name: the values of some attributes, separated by spaces.
   * Absent attributes are left out. The key {@code duration} gives the span's duration.
   */
  public List<String> values(String name, String... keys) {
    return spans(name).stream().map(span -> values(span, keys)).toList();
  }

  private static String values(SpanData span, String... keys) {
    Map<String, Object> all = new HashMap<>();
    span.getAttributes().forEach((key, value) -> all.put(key.getKey(), value));
    all.put("duration", (span.getEndEpochNanos() - span.getStartEpochNanos()) / 1_000_000 + "ms");
    return Stream.of(keys)
        .map(all::get)
        .filter(Objects::nonNull)
        .map(String::valueOf)
        .collect(Collectors.joining(" "));
  }

  /** The last of {@link #values}. */
  public String last(String name, String... keys) {
    List<String> lines = values(name, keys);
    return lines.isEmpty() ? "no span " + name : lines.get(lines.size() - 1);
  }

  /** The alias that a span declares or refers to. */
  public static String aliasOf(SpanData span) {
    return span.getLinks().get(0).getSpanContext().getTraceId();
  }
}
