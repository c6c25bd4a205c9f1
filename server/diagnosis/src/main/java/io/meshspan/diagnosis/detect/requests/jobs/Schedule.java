package io.meshspan.diagnosis.detect.requests.jobs;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.support.SpanErrors;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The runs of one job on all replicas of a service. It outlasts their restarts. */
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

  private static final int SAVED_NUMBERS = 14;

  final Key key;
  private int runs;
  private int punctual;
  private long longestGap;

  /** For how long one process has run it, and how soon after its start one has begun to. */
  private long history;

  private long delay = Long.MAX_VALUE;

  /** The latest run on any replica; null before the first. */
  private Run latest;

  /** The version of the process of that run. */
  private String version = "";

  /** How many more of its runs followed its own than another node's. */
  private int turnsAlone;

  /** Whether its present gap has fired an alert, and so is no part of the baseline. */
  boolean hasAlert;

  /** Whether only the first call of each run is traced. */
  boolean isCall;

  /** Whether it has moved to another service, or an operator has accepted its end. */
  boolean isRetired;

  /** Whether the process of its latest run drops traces. */
  boolean isSampled;

  /** Null unless it has run since the backend's start. */
  SpanRef last;

  /** When the latest completed run arrived, and when it ended by the clock of its span. */
  long completedAt;

  long completedEnd;

  /** For how long since then a run would have been seen, and until when that is counted. */
  long missed;

  long watchedUntil;

  /** The runs that have failed since the last one that completed, and the latest error. */
  long failures;

  String error = "";

  record Key(MeshId mesh, String service, String name) {}

  /**
   * A run, with the times since the start and since the end of the run before it.
   *
   * @param process null if it is restored
   * @param firstStart when its process first ran the job
   */
  record Run(
      ProcessIdentity process, long firstStart, long start, long end, long interval, long pause) {}

  Schedule(Key key, long now) {
    this.key = key;
    completedAt = now;
    watchedUntil = now;
  }

  /**
   * Adds a run. Replicas may each have a timer, so it is compared with that of its own process.
   *
   * @param own the node's previous run; null if there is none
   */
  Run add(Span span, Node node, Run own, boolean beginsRun, long now) {
    long start = Times.bounded(span.startEpochNanos());
    long end = Times.bounded(span.endEpochNanos());
    long uptime = now - Math.max(node.startedAt(), node.activity().firstSeenAt());
    boolean isOwn =
        own != null
            && node.process().equals(own.process())
            && latest != null
            && latest.end() - own.end() <= overdueAfter(MINUTE);
    // A rare job may outlast its processes. What each does after its start is no schedule.
    boolean followsOther = latest != null && Math.min(uptime, start - latest.start()) > MIN_HISTORY;
    Run before = isOwn ? own : followsOther ? latest : null;
    Run pace = latest == null ? new Run(null, 0, 0, 0, 0, 0) : latest;
    latest =
        new Run(
            node.process(),
            isOwn ? own.firstStart() : start,
            start,
            end,
            before == null ? pace.interval() : start - before.start(),
            before == null ? pace.pause() : start - before.end());
    delay = Math.min(delay, uptime);
    version = versionOf(node);
    isSampled = !node.sampling().keepsAll();
    last = SpanRef.of(span, node.name());
    isCall = span.kind() == SpanKind.CLIENT;
    if (!isCall && SpanOutcome.isFailure(span)) { // failing calls have their own findings
      failures++;
      error = SpanErrors.of(span);
      return latest;
    }
    if (before != null) {
      learn(before, isOwn, beginsRun, now);
    }
    if (++runs >= MEMORY) {
      runs /= 2;
      punctual /= 2;
    }
    isRetired = false;
    onCompleted(end, now);
    return latest;
  }

  private void learn(Run before, boolean isOwn, boolean beginsRun, long now) {
    // A fixed rate keeps the interval between two starts, and a fixed delay the pause.
    boolean isPunctual =
        isNear(latest.interval(), before.interval()) || isNear(latest.pause(), before.pause());
    // An outage of the service or of the backend is no part of the schedule.
    boolean wasWatched = now - completedAt - missed < MIN_HISTORY / 4 + longestGap / 2;
    if (completedEnd != NEVER
        && !hasAlert
        && (isPunctual || (isOwn && !isRegular()) || wasWatched)) {
      longestGap = Math.max(longestGap, latest.end() - Math.min(completedEnd, before.end()));
    }
    if (beginsRun && isPunctual && latest.pause() >= MIN_PAUSE) {
      punctual++;
      history = Math.max(history, isOwn ? latest.start() - latest.firstStart() : latest.interval());
    }
  }

  void onCompleted(long end, long now) {
    completedAt = now;
    completedEnd = Math.max(end, completedEnd + 1); // it must show the progress with any clock
    missed = 0;
    watchedUntil = now;
    failures = 0;
    hasAlert = false;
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
    return punctual >= Math.max(MIN_PUNCTUAL, PUNCTUAL_SHARE * (runs - 2))
        && history >= MIN_HISTORY
        && delay <= MIN_HISTORY + longestGap;
  }

  /** Whether it may be a job whose runs are partly dropped. */
  boolean isHiddenBySampling() {
    return isSampled && !isCall && runs > 2;
  }

  /** Another version may lack this job. */
  boolean isOfVersionOf(Node node) {
    return version.equals(versionOf(node));
  }

  private static String versionOf(Node node) {
    ProcessIdentity process = node.run().identity(); // also if it has sent only heartbeats
    return process.release().replace(process.podUid(), "").strip();
  }

  /** How soon after its start a process runs it. */
  long delay() {
    return delay;
  }

  /** The time between the starts of its last two runs. */
  long interval() {
    return latest.interval();
  }

  long overdueAfter(long atLeast) {
    return Math.max(atLeast, OVERDUE * longestGap);
  }

  /** The longest time between two completed runs. */
  long longestGap() {
    return longestGap;
  }

  /** Serializes its numbers, followed by the version. */
  String save() {
    return LongStream.of(
                runs,
                punctual,
                turnsAlone,
                longestGap,
                history,
                delay,
                latest.start(),
                latest.end(),
                latest.interval(),
                latest.pause(),
                completedAt,
                completedEnd,
                missed,
                (isCall ? 1 : 0) + (isRetired ? 2 : 0) + (isSampled ? 4 : 0))
            .mapToObj(Long::toString)
            .collect(Collectors.joining(" "))
        + " "
        + version;
  }

  /**
   * Parses the output of {@link #save}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  static Schedule restore(Key key, String text, long now) {
    String[] parts = text.split(" ", SAVED_NUMBERS + 1);
    if (parts.length <= SAVED_NUMBERS) {
      throw new IllegalArgumentException("\"" + text + "\" is not a schedule");
    }
    var numbers = Stream.of(parts).limit(SAVED_NUMBERS).map(Long::valueOf).toList().iterator();
    Schedule job = new Schedule(key, now);
    job.runs = numbers.next().intValue();
    job.punctual = numbers.next().intValue();
    job.turnsAlone = numbers.next().intValue();
    job.longestGap = numbers.next();
    job.history = numbers.next();
    job.delay = numbers.next();
    job.latest = new Run(null, 0, numbers.next(), numbers.next(), numbers.next(), numbers.next());
    job.completedAt = Math.min(now, numbers.next());
    job.completedEnd = numbers.next();
    job.missed = numbers.next();
    long flags = numbers.next();
    job.isCall = (flags & 1) != 0;
    job.isRetired = (flags & 2) != 0;
    job.isSampled = (flags & 4) != 0;
    job.version = parts[SAVED_NUMBERS];
    return job;
  }
}
