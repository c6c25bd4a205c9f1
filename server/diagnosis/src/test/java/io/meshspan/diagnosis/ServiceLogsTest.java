package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What OTLP logs add to the diagnosis of services. */
@Tag("slow")
final class ServiceLogsTest {
  private static final int START = 120;
  private static final int END = 160;
  private static final String NODE = "payments p0";

  private final Shop shop = new Shop();

  @ParameterizedTest
  @CsvSource({"payments, -3", "payments, 1", "PostgreSQL orders, -3", "PostgreSQL orders, 1"})
  void aLoggedExceptionCountsLikeASpanEventBeforeOrAfterItsSpan(String place, double delay) {
    shop.fail(
        place,
        draft ->
            draft.throwing("org.postgresql.util.PSQLException", "deadlock detected").failing(""),
        Shop.between(START, END));
    shop.run(0, END, 6);
    List<Span> spans = shop.scene.spans();
    List<Span> records =
        spans.stream()
            .flatMap(
                span ->
                    span.events().stream()
                        .map(
                            event ->
                                LogSpans.record(
                                    span.traceId(),
                                    new SpanId(~span.spanId().bits()),
                                    Optional.of(span.spanId()),
                                    event,
                                    span.resource(),
                                    1)))
            .toList();
    spans.replaceAll(span -> span.withEvents(List.of()));
    spans.addAll(records);

    assertThat(Shop.causes(findings(delay)))
        .isNotEmpty()
        .allSatisfy(
            each ->
                assertThat(each.report().sentence()).contains("PSQLException: deadlock detected"));
  }

  @Test
  void onlyANewRepeatingErrorIsEvidenceAndAlertsOmitItsText() {
    log("Cache is unreachable", START, END);
    log("Always there", 5, END);
    log("Only once", START, START + 1);

    assertThat(evidenceOfASlowdown())
        .singleElement()
        .satisfies(
            note -> {
              assertThat(note.sentence()).endsWith("Log text: \"Cache is unreachable\"");
              assertThat(note.forAlerts())
                  .matches("payments.* logged a new error in billing, \\d+ times within \\d+ s\\.");
            });
  }

  @Test
  void aNodeWhoseAgentReportsMessagesIsNotCountedTwice() {
    shop.scene
        .span(NODE, "runtime.message", START)
        .with("runtime.message.id", "a")
        .with("runtime.message.level", "info")
        .add();
    log("Cache is unreachable", START, END);

    assertThat(evidenceOfASlowdown()).isEmpty();
  }

  @Test
  void errorsWithoutHarmAreNoFinding() {
    shop.run(0, 300, 3);
    log("OutOfMemoryError: No space left on device", START, 300);

    assertThat(findings(0)).isEmpty();
  }

  private List<Note> evidenceOfASlowdown() {
    shop.slow("payments", 1.9, Shop.between(START, END));
    shop.run(0, END, 6);
    List<Finding> causes = Shop.causes(findings(0));
    assertThat(Scene.names(causes)).containsExactly("slow-service payments");
    return causes.get(0).notes(Note.Type.EVIDENCE).toList();
  }

  private void log(String text, int from, int to) {
    for (int at = from; at < to; at++) {
      shop.scene
          .span(NODE, LogSpans.NAME, at)
          .with(LogSpans.LOGGER, "billing")
          .with(LogSpans.TEXT, text)
          .with(LogSpans.COUNT, 3)
          .add();
    }
  }

  private List<Finding> findings(double delayOfLogs) {
    return shop.scene
        .deliver(
            span -> Scene.seconds(span.endEpochNanos()) + (LogSpans.isLog(span) ? delayOfLogs : 0))
        .findings();
  }
}
