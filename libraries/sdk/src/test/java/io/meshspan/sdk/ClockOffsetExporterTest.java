package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ClockOffsetExporterTest {
  private static final Instant BEGIN = Instant.parse("2026-01-02T03:04:05.000000006Z");

  @Test
  void allTimestampsOfASpanAreShifted() {
    SpanData span = exportedWith(Duration.ofMillis(-1500));
    Instant begin = BEGIN.minusMillis(1500);
    assertThat(timeOf(span.getStartEpochNanos())).isEqualTo(begin);
    assertThat(timeOf(span.getEndEpochNanos())).isEqualTo(begin.plusSeconds(2));
    assertThat(span.getEvents())
        .singleElement()
        .satisfies(
            event -> {
              assertThat(event.getName()).isEqualTo("half");
              assertThat(timeOf(event.getEpochNanos())).isEqualTo(begin.plusSeconds(1));
            });
    assertThat(span.getName()).isEqualTo("work");
  }

  @Test
  void withoutAnOffsetSpansAreUnchanged() {
    assertThat(timeOf(exportedWith(Duration.ZERO).getStartEpochNanos())).isEqualTo(BEGIN);
  }

  private static SpanData exportedWith(Duration offset) {
    InMemorySpanExporter exported = InMemorySpanExporter.create();
    try (SdkTracerProvider provider =
        SdkTracerProvider.builder()
            .addSpanProcessor(
                SimpleSpanProcessor.create(new ClockOffsetExporter(exported, () -> offset)))
            .build()) {
      provider
          .get("test")
          .spanBuilder("work")
          .setStartTimestamp(BEGIN)
          .startSpan()
          .addEvent("half", BEGIN.plusSeconds(1))
          .end(BEGIN.plusSeconds(2));
      return exported.getFinishedSpanItems().get(0);
    }
  }

  private static Instant timeOf(long epochNanos) {
    return Instant.ofEpochSecond(0, epochNanos);
  }
}
