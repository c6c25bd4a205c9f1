package io.meshspan.agent.evidence.log;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.evidence.LoggedError;
import io.meshspan.agent.evidence.MethodTap;
import io.meshspan.agent.evidence.guard.Guards;
import io.meshspan.agent.evidence.text.WholeText;
import io.meshspan.api.runtime.MessageOrigin;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/** A logger's filter calls the tap here. {@code LoggingIT} weaves the taps into each library. */
class LogSourceTest {
  private long now;
  private SpanContext span = SpanContext.getInvalid();
  private final LogSource source =
      new LogSource(new WholeText(), Guards.copies(), Guards.files(), () -> span, () -> now);
  private final Logger logger = tapped("shop");

  private Logger tapped(String name) {
    MethodTap tap =
        source.taps().stream()
            .filter(each -> each.className().equals(Logger.class.getName()))
            .findAny()
            .orElseThrow();
    Logger tapped = new Logger(name, null) {};
    tapped.setFilter(
        event -> {
          tap.listener().accept(tapped, event);
          return false;
        });
    return tapped;
  }

  private List<LogReport> poll(int seconds, Runnable eachSecond) {
    List<LogReport> reports = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      eachSecond.run();
      now += SECONDS.toNanos(1);
      source.poll(now, report -> reports.add((LogReport) report));
    }
    return reports;
  }

  private List<LogReport> poll(int seconds) {
    return poll(seconds, () -> {});
  }

  private void giveUp() {
    logger.log(Level.SEVERE, "Cannot go on", new IOException());
  }

  @Test
  void anErrorIsReportedAtOnceThenLessOftenAndItsCountsAddUp() {
    List<LogReport> reports = poll(100, this::giveUp);
    reports.addAll(poll(100));

    assertThat(reports)
        .map(report -> (int) Duration.ofNanos(report.ages().first()).toSeconds())
        .containsExactly(1, 6, 11, 16, 21, 26, 31, 36, 41, 46, 51, 56, 86, 116);
    assertThat(reports.stream().mapToLong(report -> report.counts().added()).sum()).isEqualTo(100);
    assertThat(reports.get(13).counts()).isEqualTo(new LogReport.Counts(14, 100, 100, 20));
    assertThat(reports.get(13).ages().latest()).isEqualTo(SECONDS.toNanos(17));
    assertThat(reports)
        .filteredOn(report -> !report.exception().stacktrace().isEmpty())
        .containsExactly(reports.get(0));

    LogReport again = poll(1, this::giveUp).get(0);
    assertThat(again.counts()).isEqualTo(new LogReport.Counts(1, 101, 1, 1));
    assertThat(again.ages().series()).isEqualTo(SECONDS.toNanos(1));
    assertThat(again.exception().stacktrace()).isNotEmpty();
  }

  @Test
  void informationOfTheStartIsReportedOnlyIfItRepeatsOrHasAnException() {
    Runnable refuse = () -> logger.info("Refused");
    assertThat(poll(10, refuse)).isEmpty();
    assertThat(poll(1, refuse)).hasSize(1);
    poll(300, refuse);
    assertThat(poll(600, refuse)).hasSize(2);
    assertThat(poll(1, () -> logger.log(Level.INFO, "Closed", new IOException()))).hasSize(1);
  }

  @Test
  void rareInformationIsReportedAfterTheStartUntilItTurnsOutToBeRoutine() {
    Runnable inform = () -> logger.info("Member has left");
    List<Integer> reports = new ArrayList<>();
    for (int pause : new int[] {0, 300, 300, 300, 300, 2_000}) {
      assertThat(poll(pause)).isEmpty();
      reports.add(poll(1, inform).size());
    }

    assertThat(reports).containsExactly(0, 1, 1, 1, 0, 1);
  }

  @Test
  void rareInformationIsReportedAgainAsSoonAsItRepeats() {
    poll(100);

    assertThat(poll(11, () -> logger.info("Refused")))
        .map(it -> it.counts().total())
        .containsExactly(1L, 11L);
  }

  @Test
  void anExitWaitsForErrorsButNotForItsFarewell() {
    poll(100);
    logger.info("Stopping");
    giveUp();
    List<LogReport> reports = new ArrayList<>();
    source.pollAtExit(now + 1, report -> reports.add((LogReport) report));

    assertThat(reports).map(it -> it.key().level().name()).containsExactly("ERROR");
  }

  @Test
  void anExitReportsAWarningAlthoughAFloodHasUsedUpTheRate() {
    for (int code = 10; code < 32; code++) {
      // Of more than 16 messages with the same length, a random sample would be reported.
      logger.severe((code % 2 == 0 ? "Failed: ORA-000" : "Refused: ORA-000") + code);
    }
    assertThat(poll(1)).hasSize(20);
    logger.warning("No space left on device");
    List<LogReport> reports = new ArrayList<>();
    source.pollAtExit(now + 1, report -> reports.add((LogReport) report));

    assertThat(reports).map(it -> it.key().level().name()).contains("WARN");
  }

  @Test
  void statementsAndRootCausesHaveTheirOwnIdsButTextsDoNot() {
    for (Exception cause : List.of(new IOException("a"), new IOException("b"), new Exception())) {
      logger.log(Level.WARNING, "Failed " + cause, new RuntimeException(cause));
      logger.log(Level.WARNING, "Failed " + cause, new RuntimeException(cause));
    }
    List<LogReport> reports = poll(1);

    assertThat(reports).map(LogReport::id).hasSize(4).doesNotHaveDuplicates();
    MessageKey last = reports.get(3).key();
    assertThat(
            StatementName.of(
                last.function(), last.line(), getClass().getClassLoader(), Guards.files()))
        .endsWith("TextsDoNot#1");
  }

  private enum ErrorCode {
    FULL,
    GONE
  }

  @Test
  void errorCodesHaveTheirOwnIds() {
    for (String state : List.of("23505", "23505", "53300")) {
      logger.log(Level.WARNING, "Failed", new RuntimeException(new SQLException("", state)));
      logger.warning("SQLState: " + state);
    }
    for (ErrorCode code : ErrorCode.values()) {
      logger.log(Level.WARNING, "Failed with {0}", code);
    }
    List<LogReport> reports = poll(1);

    assertThat(reports).map(LogReport::id).doesNotHaveDuplicates();
    assertThat(reports).map(it -> it.counts().total()).containsExactly(2L, 1L, 2L, 1L, 1L, 1L);
  }

  @Test
  void theCodesOfOneStatementDoNotFillTheTable() {
    AtomicInteger code = new AtomicInteger();
    List<LogReport> reports = poll(100, () -> logger.warning("errno " + code.incrementAndGet()));
    reports.addAll(poll(60));

    assertThat(reports.stream().map(LogReport::id).distinct()).hasSize(25);
    assertThat(reports.stream().mapToLong(it -> it.counts().added()).sum()).isEqualTo(100);
  }

  private final class ThrottledLogger {
    void sometimes() {
      logger.warning("Slow");
    }
  }

  private final class CommitLog {
    void warn() {
      new ThrottledLogger().sometimes();
    }

    void append() {
      warn();
    }
  }

  @Test
  void theCallSiteIsOutsideWrappers() {
    assertThat(poll(1, new CommitLog()::append).get(0).key().function())
        .endsWith("CommitLog.append");
  }

  @Test
  void onlyTheAgentsOwnLoggersAreIgnored() {
    for (String name :
        List.of("io.meshspan", "io.meshspan.sdk", "io.opentelemetry.sdk", "io.meshspan.demo")) {
      tapped(name).warning(name);
    }
    assertThat(source.recentErrors()).map(LoggedError::text).containsExactly("io.meshspan.demo");
  }

  @Test
  void aFloodIsCountedAndHidesNoRareErrorOfTheSameLogger() {
    for (int i = 0; i < 50_000; i++) {
      logger.severe("Queue is full");
    }
    logger.severe("Corrupt");
    assertThat(poll(1)).map(report -> report.counts().total()).containsExactly(50_000L, 1L);
  }

  @Test
  void aReportLinksToASampledSpanIfThereWasOne() {
    for (TraceFlags flags : List.of(TraceFlags.getSampled(), TraceFlags.getDefault())) {
      span = SpanContext.create("a".repeat(32), "b".repeat(16), flags, TraceState.getDefault());
      giveUp();
    }
    assertThat(poll(1).get(0).link().isSampled()).isTrue();
  }

  @Test
  void anEarlyErrorOutlastsRepeatedMessagesButNotTwoMinutes() {
    giveUp();
    poll(50, () -> logger.warning("Stopping"));
    poll(50, () -> logger.severe("Closed"));
    assertThat(source.recentErrors()).map(LoggedError::text).hasSize(7).startsWith("Cannot go on");
    assertThat(source.recentErrors().get(4).at()).isEqualTo(SECONDS.toNanos(50));
    poll(121);
    assertThat(source.recentErrors()).isEmpty();
  }

  @Test
  void aDeathThatTheHandlerLogsIsOneMessage() {
    source.onUncaught(Thread.currentThread(), new IOException());
    giveUp();
    assertThat(poll(10)).map(LogReport::origin).containsExactly(MessageOrigin.DEAD_THREAD);
  }

  @Test
  void onlyAnOldThreadThatEndsAfterItsErrorHasDied() throws InterruptedException {
    Thread old = new Thread(this::giveUp);
    poll(40);
    Thread young = new Thread(this::giveUp);
    young.start();
    young.join();
    giveUp();
    assertThat(poll(10)).singleElement().extracting(LogReport::origin).isNull();

    old.start();
    old.join();
    assertThat(poll(10)).map(LogReport::origin).containsExactly(MessageOrigin.DEAD_THREAD);
  }
}
