package io.meshspan.diagnosis.detect.requests.jobs;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.support.SpanErrors;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.ProcessIdentity;

/** The runs of one job in one process. Times are the backend's, except in {@link #last}. */
final class Schedule {
  /** Work that arrives at random keeps its interval so often with a chance of one in 100,000. */
  private static final int MIN_PUNCTUAL = 8;

  private static final double PUNCTUAL_SHARE = 0.8;

  /** A timer is late by less than this share of its interval. */
  private static final double JITTER = 0.1;

  /** A timer sleeps between its runs. The items of a batch follow each other at once. */
  static final long MIN_PAUSE = SECOND / 2;

  /** A warm-up, or a wait for a dependency, is regular too, but ends sooner. */
  private static final long MIN_HISTORY = 2 * MINUTE;

  /** A job is overdue after this many of its longest intervals. */
  private static final int OVERDUE = 4;

  /** Recent runs count more than the runs before this many. */
  private static final int MEMORY = 1_000;

  final Node node;
  final String name;
  private final ProcessIdentity process;
  private final long firstAt;
  private int runs;
  private int punctual;
  private long interval;
  private long pause;
  private long longestGap;
  private long lastStart;
  private long lastEnd;

  /** How many more of its runs followed its own than another node's. */
  private int turnsAlone;

  /** Whether its present gap has fired an alert, and so is no part of the baseline. */
  boolean hasAlert;

  /** Whether only the first call of each run is traced. */
  boolean isCall;

  SpanRef last;
  long completedAt;
  long completedEnd;

  /** The runs that have failed since the last one that completed, and the latest error. */
  long failures;

  String error = "";

  Schedule(Node node, String name, long now) {
    this.node = node;
    this.name = name;
    process = node.process();
    firstAt = now;
    completedAt = now;
  }

  void add(Span run, boolean beginsRun, long now) {
    long start = Times.bounded(run.startEpochNanos());
    long end = Times.bounded(run.endEpochNanos());
    last = SpanRef.of(run, node.name());
    isCall = run.kind() == SpanKind.CLIENT;
    if (run.failed() && !isCall) { // failing calls have their own findings
      failures++;
      error = SpanErrors.of(run);
    } else {
      if (completedEnd != NEVER && !hasAlert) {
        longestGap = Math.max(longestGap, end - completedEnd);
      }
      // A fixed rate keeps the interval between two starts, and a fixed delay the pause.
      boolean isPunctual = isNear(start - lastStart, interval) || isNear(start - lastEnd, pause);
      punctual += beginsRun && isPunctual && start - lastEnd >= MIN_PAUSE ? 1 : 0;
      if (++runs >= MEMORY) {
        runs /= 2;
        punctual /= 2;
      }
      completedAt = now;
      completedEnd = end;
      failures = 0;
      hasAlert = false;
    }
    interval = start - lastStart;
    pause = start - lastEnd;
    lastStart = start;
    lastEnd = end;
  }

  /** Call it before a run is added. Runs that arrive in one batch count once. */
  void countTurn(boolean followsOwnRun, long now) {
    if (now - completedAt >= MIN_PAUSE) {
      turnsAlone = Math.max(-MEMORY, Math.min(MEMORY, turnsAlone + (followsOwnRun ? 1 : -1)));
    }
  }

  /** Whether no other node of its cluster runs the job at the same time, as with a leader's. */
  boolean runsAlone() {
    return turnsAlone > 0;
  }

  private static boolean isNear(long time, long usual) {
    return (double) Math.abs(time - usual) <= JITTER * (double) usual;
  }

  /** Whether it runs on a timer, and has from the start. What begins later may be meant to end. */
  boolean isRegular() {
    long watchedAt = Math.max(node.startedAt(), node.activity().firstSeenAt());
    return punctual >= Math.max(MIN_PUNCTUAL, PUNCTUAL_SHARE * (runs - 2))
        && completedAt - firstAt >= MIN_HISTORY
        && firstAt - watchedAt <= MIN_HISTORY + longestGap;
  }

  /** A new process may be a version without this job. */
  boolean isOfRunningProcess() {
    return node.process().equals(process) && !node.isRetired();
  }

  long overdueAfter(long atLeast) {
    return Math.max(atLeast, OVERDUE * longestGap);
  }

  /** The longest time between two completed runs. */
  long longestGap() {
    return longestGap;
  }
}
