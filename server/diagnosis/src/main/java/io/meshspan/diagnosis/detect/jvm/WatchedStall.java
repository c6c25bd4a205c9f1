package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.jvm.Weight.Novelty;
import io.meshspan.diagnosis.detect.jvm.Weight.Strength;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Role;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.model.runtime.StallReport;
import io.meshspan.model.systems.TracedSystem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The latest report of threads that stay in one place, and what it amounts to.
 *
 * @param since when it began; for a whole pool, also if that had a free thread in between
 */
record WatchedStall(NodeEvidence node, StallReport report, long since, SpanRef span) {
  /** The stall of a pool begins again whenever the agent sees one of its threads elsewhere. */
  private static final long POOL_GAP = 30 * SECOND;

  /** A slow disk may take less. Peers notice a hung one sooner than it alerts by itself. */
  private static final long EXPLAINS_HARM = 14 * SECOND;

  /** The agent reports busy threads every 30 s, and again 20 s after they were seen idle. */
  private static final long BUSY_GAP = 50 * SECOND;

  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /** Busy threads move on, so their pool identifies them. */
  String id() {
    return isBusy() ? "busy " + NUMBER.matcher(report.thread()).replaceAll("#") : report.place();
  }

  /** Whether the threads make progress, but are never idle. */
  boolean isBusy() {
    return span.name().equals(SpanNames.RUNTIME_BUSY_THREAD);
  }

  /** The earlier report may be null. */
  WatchedStall after(WatchedStall earlier) {
    boolean continues =
        earlier != null
            && (isBusy() || report.isWholePool())
            && report.since() < earlier.report.lastAt() + POOL_GAP;
    return continues ? new WatchedStall(node, report, earlier.since, span) : this;
  }

  Optional<Clue> asSign(Reporter reporter, long time) {
    return Optional.of(clue(reporter, time))
        .filter(it -> goesOn(time) && it.kind().equals(KindNames.STUCK_THREADS))
        .filter(it -> it.weight().strength() != Strength.NONE)
        .filter(it -> isAlerting(KindNames.IMPAIRED_WORK) || !mayBeIdle());
  }

  /** A wait that the peers have too may be one for work. Each idle client may hold a reader. */
  private boolean mayBeIdle() {
    return (report.activity().equals(EnumValues.RUNTIME_STALL_ACTIVITY_SOCKET)
            || (report.activity().equals(EnumValues.RUNTIME_STALL_ACTIVITY_WAIT)
                && report.threads() < BlockedPools.MIN_WORKERS))
        && !report.isWholePool()
        && node.service().nodes().size() > 1
        && !node.service().isRareAmongPeers(node, id());
  }

  private boolean goesOn(long time) {
    return (isBusy() ? time - report.lastAt() < BUSY_GAP : report.goesOnAt(time))
        && node.isRunningSince(report.since());
  }

  Clue clue(Reporter reporter, long time) {
    boolean goesOn = goesOn(time);
    boolean mayCause = goesOn && length() >= EXPLAINS_HARM;
    return switch (isBusy() ? "" : report.activity()) {
      case EnumValues.RUNTIME_STALL_ACTIVITY_DEADLOCK ->
          clue(
              KindNames.DEADLOCK,
              Strength.FATAL,
              goesOn ? Clue.Severity.ALERT : Clue.Severity.NOTE,
              goesOn);
      case EnumValues.RUNTIME_STALL_ACTIVITY_FILE -> {
        boolean isOwn =
            isAlerting(KindNames.HUNG_DISK)
                || reporter.isOpen(node.findingKey(KindNames.HUNG_DISK))
                || !reporter.isOpen(node.findingKey(KindNames.SLOW_DISK));
        boolean hangs = isOwn && goesOn && hasLasted(reporter, KindNames.HUNG_DISK, report.since());
        yield clue(
            KindNames.HUNG_DISK,
            Strength.BLOCKING,
            hangs ? Clue.Severity.ALERT : Clue.Severity.NOTE,
            isOwn && mayCause);
      }
      case EnumValues.RUNTIME_STALL_ACTIVITY_CONSOLE ->
          stuck(reporter, Strength.BLOCKING, goesOn, report.since(), mayCause);
      case EnumValues.RUNTIME_STALL_ACTIVITY_LOCK ->
          stuck(
              reporter,
              Strength.CULPRIT,
              goesOn,
              Math.max(report.since(), node.startedAt() + Launch.STARTING),
              false);
      default -> {
        boolean isUsual =
            isUsual()
                && !isAlerting(KindNames.BLOCKED_THREADS)
                && !isAlerting(KindNames.IMPAIRED_WORK)
                && !isAlerting(KindNames.STUCK_THREADS);
        yield stuck(
            reporter,
            isUsual ? Strength.NONE : report.isWholePool() ? Strength.CULPRIT : Strength.MEDIUM,
            goesOn && !isUsual,
            node.service().calmSince(report.since(), time),
            false);
      }
    };
  }

  /** Its rank at the limit of a node's stalls. */
  int importance() {
    return switch (report.activity()) {
      case EnumValues.RUNTIME_STALL_ACTIVITY_DEADLOCK -> 2;
      case EnumValues.RUNTIME_STALL_ACTIVITY_FILE, EnumValues.RUNTIME_STALL_ACTIVITY_CONSOLE -> 1;
      default -> 0;
    };
  }

  /** Threads that have waited since their start, as those of the peers do, wait for work. */
  private boolean isUsual() {
    return TracedSystem.isRoutine(report.function())
        || (report.since() < node.startedAt() + Launch.STARTING
            && !node.isPending()
            && !node.service().isRareAmongPeers(node, id()));
  }

  private Clue stuck(
      Reporter reporter, Strength strength, boolean goesOn, long from, boolean mayCause) {
    boolean isHint =
        goesOn
            && (isAlerting(KindNames.BLOCKED_THREADS)
                || hasLasted(reporter, KindNames.STUCK_THREADS, from));
    return clue(
        KindNames.STUCK_THREADS,
        strength,
        isHint ? Clue.Severity.HINT : Clue.Severity.NOTE,
        mayCause);
  }

  private boolean hasLasted(Reporter reporter, String kind, long from) {
    return isAlerting(kind)
        || report.lastAt() - from >= reporter.limits(node.findingKey(kind)).nanos(Limit.FOR);
  }

  private boolean isAlerting(String kind) {
    return node.alerts.contains(kind, id());
  }

  private Clue clue(String kind, Strength strength, Clue.Severity severity, boolean mayCause) {
    return new Clue(
        node,
        id(),
        id(),
        kind,
        since,
        report.lastAt(),
        new Weight(Role.FAULT, strength, Novelty.NEW, (double) report.threads()),
        severity,
        mayCause,
        this::describe,
        report,
        span);
  }

  private Statement describe(List<String> names) {
    Sentence threads =
        names.size() > 1
            ? Sentence.THREADS_OF_SEVERAL
            : report.isWholePool()
                ? Sentence.WHOLE_POOL
                : report.threads() > 1 ? Sentence.THREADS : Sentence.THREAD;

    return (names.size() > 1 ? Sentence.STALLED_ON_SEVERAL : Sentence.STALLED)
        .with(
            threads.with(names, CodeNames.line(report.thread(), 80), report.threads()),
            report.doing(),
            Duration.ofNanos(Math.max(SECOND, length())),
            report.aboutOwner());
  }

  private long length() {
    return report.lastAt() - (isBusy() ? since : report.since());
  }
}
