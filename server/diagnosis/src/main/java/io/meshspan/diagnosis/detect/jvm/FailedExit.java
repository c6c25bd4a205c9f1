package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.ExitReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A node's latest exit with an error.
 *
 * @param failedStarts how many processes in a row have ended soon after their start
 * @param since when the first of them ended
 * @param hadStarted whether the process had run as a node for a while
 * @param isPending whether the process ended before it knew its node
 */
record FailedExit(
    NodeEvidence node,
    ExitReport report,
    int failedStarts,
    long since,
    boolean hadStarted,
    boolean isPending,
    SpanRef span) {
  /** Nobody tries to start the node any more. */
  static final long GIVEN_UP = HOUR;

  /** A process that ends sooner, and not for the first time, has not started. */
  private static final long LONG_START = 5 * MINUTE;

  /** Kubernetes waits up to five minutes before the next start. */
  private static final long MAX_BACKOFF = 6 * MINUTE;

  /** A program that is no known server may be a tool that someone calls wrongly. */
  private static final int MIN_UNKNOWN_STARTS = 3;

  static FailedExit after(
      Optional<FailedExit> previous, NodeEvidence node, ExitReport report, SpanRef span) {
    boolean isEarly = node.isPending() || report.uptimeNanos() < LONG_START;
    Optional<FailedExit> series =
        previous.filter(
            each ->
                isEarly
                    && each.failedStarts > 0
                    && report.at() - report.uptimeNanos() - each.report.at() < MAX_BACKOFF);
    return new FailedExit(
        node,
        report,
        series.map(each -> each.failedStarts).orElse(0) + (isEarly ? 1 : 0),
        series.map(FailedExit::since).orElse(report.at()),
        !isEarly || node.hasStarted(),
        node.isPending(),
        span);
  }

  /** Whether a later process has run for clearly longer. */
  boolean isOvercome(long runningAt) {
    return node.startedAt() > report.at() - 2 * SECOND
        && runningAt - node.startedAt() > longerRun(report);
  }

  static long longerRun(ExitReport exit) {
    return Math.min(LONG_START, exit.uptimeNanos() * 2) + 15 * SECOND;
  }

  Clue clue(long time) {
    Clue.Severity severity = severity(time);
    return new Clue(
        node,
        id(),
        report.lastError().exceptionKey().orElse("exit"),
        KindNames.FAILED_START,
        since,
        report.at(),
        Weight.ofFault(Weight.Strength.FATAL),
        severity,
        severity == Clue.Severity.ALERT,
        this::describe,
        report,
        span);
  }

  private String id() {
    return "exit " + report.function() + " " + report.lastError().exceptionType();
  }

  private boolean isStart() {
    return !hadStarted || failedStarts > 1;
  }

  private Clue.Severity severity(long time) {
    if (!isStart()) {
      return Clue.Severity.NOTE;
    }
    boolean isRecent = time - report.at() < MAX_BACKOFF;
    boolean isKnown = node.isServer() && (isRecent || node.hasRun() || node.isMember());
    boolean isProbable =
        isRecent
            && !report.lastError().exceptionType().isEmpty()
            && (failedStarts >= MIN_UNKNOWN_STARTS || node.service().hasServerAway());
    boolean isAgain = isRecent && node.alerts.contains(KindNames.FAILED_START, id());
    if ((isKnown || isProbable || isAgain) && !isSecondCopy()) {
      return Clue.Severity.ALERT;
    }
    return isRecent && !report.lastError().quoted().isEmpty()
        ? Clue.Severity.HINT
        : Clue.Severity.NOTE;
  }

  /** Whether an older process of the node still runs. */
  private boolean isSecondCopy() {
    return isPending && node.isRunningSince(report.at() - report.uptimeNanos() - 5 * SECOND);
  }

  private Statement describe(List<String> names) {
    Duration uptime = Duration.ofNanos(Math.max(0, report.uptimeNanos()));
    Sentence ended =
        !isStart()
            ? Sentence.EXITED
            : failedStarts > 1 && names.size() == 1
                ? Sentence.STARTS_FAILED
                : Sentence.START_FAILED;
    Statement exit =
        ended.with(
            names,
            uptime,
            report.code().map(code -> ", with exit code " + code).orElse(""),
            failedStarts);
    String error = report.lastError().quoted();
    if (!error.isEmpty()) {
      // The error is the root cause, so it belongs to the first sentence.
      return Sentence.LAST_ERROR.with(exit.text().replaceFirst("\\.$", ""), error);
    }
    return report.function().isEmpty()
        ? exit
        : Sentence.EXIT_CALLER.with(exit, CodeNames.ofFunction(report.function()));
  }
}
