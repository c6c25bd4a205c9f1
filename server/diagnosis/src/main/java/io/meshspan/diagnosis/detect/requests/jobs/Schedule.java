package io.meshspan.diagnosis.detect.requests.jobs;

import static io.meshspan.diagnosis.support.Times.DAY;
import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.support.SpanErrors;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.ProcessRun;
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

  /** Two intervals that are within this share of the one before them are as improbable. */
  private static final double EXACT = 0.01;

  private static final double PUNCTUAL_SHARE = 0.8;

  /** A timer is late by less than this share of its interval. */
  private static final double JITTER = 0.1;

  /** A timer sleeps between its runs. The items of a batch follow each other at once. */
  static final long MIN_PAUSE = SECOND / 2;

  /** A warm-up, or a wait for a dependency, is regular too, but ends sooner. */
  private static final long MIN_HISTORY = 2 * MINUTE;

  /** A process that has looped for a shorter time, and sends nothing else, may have finished. */
  private static final long MIN_LOOP_OF_WORKER = 30 * MINUTE;

  /** A frequent job is overdue after this many of its longest intervals, or after this time. */
  private static final int OVERDUE = 4;

  static final long RARE = 9 * MINUTE / 2;

  /** The logarithm of the chance that a sampler drops all runs before a job is overdue. */
  private static final double LOG_ALL_DROPPED = Math.log(1e-7);

  /** Recent runs count more than the runs before this many. */
  private static final int MEMORY = 1_000;

  private static final int SAVED_NUMBERS = 14;

  /** Without this flag, the numbers are followed by a version, and flag 4 means "sampled". */
  private static final int HAS_WEIGHT = 32;

  final Key key;
  private int runs;
  private int punctual;
  private long longestGap;

  /** For how long it has been punctual, and how soon after its start a process has begun to. */
  private long history;

  private long delay = Long.MAX_VALUE;

  /** The latest run on any replica; null before the first. */
  private Run latest;

  /** The node of that run; null if it is restored. */
  Node node;

  final long addedAt;

  /** Whether it is rare, and no interval has deviated by more than {@link #EXACT}. */
  private boolean isExact = true;

  /** Whether each run is a process of its own, as with cron. */
  boolean isProcess = true;

  /** Whether it has kept running. The loops of short processes add up only without a gap. */
  boolean isOfWorker;

  private long loopStart = Long.MAX_VALUE;

  private ProcessRun process;
  private long ranAt;

  /** How many more of its runs followed its own than another node's. */
  private int turnsAlone;

  /** Whether its present gap has fired an alert, and so is no part of the baseline. */
  boolean hasAlert;

  /** Whether only the first call of each run is traced. */
  boolean isCall;

  /** Whether it has moved to another service, or an operator has accepted its end. */
  boolean isRetired;

  /** How many runs one of its spans stands for. */
  double weight = 1;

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

  /** The replica is "" for the runs on all of them. */
  record Key(MeshId mesh, String service, String name, String replica) {
    Key on(String node) {
      return new Key(mesh, service, name, node);
    }
  }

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
    addedAt = now;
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
    isProcess &= !isOwn && !isOutlived() && !node.isServer();
    // The parallel processes of one run start together.
    followsOther |= isProcess && latest != null && start - latest.start() > MINUTE / 2;
    Run before = isOwn ? own : followsOther ? latest : null;
    Run pace = latest == null ? new Run(null, 0, 0, 0, 0, 0) : latest;
    boolean followsGap = start - pace.end() > Math.max(MINUTE, OVERDUE * pace.interval());
    loopStart = followsGap || isProcess ? start : Math.min(loopStart, start);
    latest =
        new Run(
            node.process(),
            isOwn ? own.firstStart() : start,
            start,
            end,
            before == null ? pace.interval() : periodOf(start - before.start(), before.interval()),
            before == null ? pace.pause() : start - before.end());
    delay = Math.min(delay, uptime);
    this.node = node;
    process = node.run();
    ranAt = now;
    last = SpanRef.of(span, node.name());
    isCall = span.kind() == SpanKind.CLIENT;
    if (!isCall && SpanOutcome.isFailure(span)) { // failing calls have their own findings
      failures++;
      error = SpanErrors.of(span);
      return latest;
    }
    weight = node.sampling().lastWeight();
    if (before != null) {
      learn(before, isOwn, beginsRun, now);
    }
    if ((before != null || runs == 0) && ++runs >= MEMORY) {
      runs /= 2;
      punctual /= 2;
    }
    isRetired = false;
    onCompleted(end, now);
    return latest;
  }

  /**
   * A sampler drops runs, and a daily job may skip the weekend, so a gap may be several periods.
   * Each call is a step of Euclid's algorithm, which begins anew if the result is implausibly
   * short.
   */
  private long periodOf(long gap, long period) {
    long unit = Math.min(gap, period);
    if (unit <= 0 || (weight == 1 && unit < DAY - 2 * HOUR)) {
      return gap;
    }
    long rest = (long) Math.abs(Math.IEEEremainder((double) Math.max(gap, period), (double) unit));
    long divisor = isNear(unit + rest, unit) ? unit : rest;
    return (double) gap > 8 * weight * (double) divisor ? gap : divisor;
  }

  /**
   * Whether the process of its latest run went on afterwards, so that it was more than that run.
   */
  boolean isOutlived() {
    return process != null && process.lastSeenAt() - ranAt > MINUTE;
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
    isExact &=
        before.interval() == 0
            || (before.interval() > RARE
                && (double) Math.abs(latest.interval() - before.interval())
                    <= EXACT * (double) before.interval());
    if (beginsRun && isPunctual && latest.pause() >= MIN_PAUSE) {
      punctual++;
      isOfWorker |= latest.start() - Math.min(loopStart, latest.firstStart()) >= MIN_LOOP_OF_WORKER;
      history =
          isOwn && history < MIN_HISTORY
              ? Math.max(history, latest.start() - latest.firstStart())
              : history + Math.max(0, latest.end() - completedEnd);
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
    return punctual >= Math.max(isExact ? 2 : MIN_PUNCTUAL, PUNCTUAL_SHARE * (runs - 2))
        && history >= MIN_HISTORY
        && (delay <= MIN_HISTORY + longestGap || history > DAY);
  }

  /** Whether it has too few runs to have shown a night without any. */
  boolean isYoung() {
    return punctual < MIN_PUNCTUAL;
  }

  long history() {
    return history;
  }

  boolean hasIntervalOf(Schedule other) {
    return isNear(interval(), other.interval());
  }

  /** The latest run; null before the first. */
  Run latest() {
    return latest;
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
    // A rare job may miss one run, but not two.
    long twoRuns = longestGap / 4 * 5 + Math.min(longestGap, interval());
    long limit = Math.max(atLeast, Math.min(OVERDUE * longestGap, Math.max(RARE, twoRuns)));
    double dropped = LOG_ALL_DROPPED / Math.log1p(-1 / weight);
    return Math.max(limit, Times.bounded((long) (dropped * (double) interval())));
  }

  /** The longest time between two completed runs. */
  long longestGap() {
    return longestGap;
  }

  /** Serializes its numbers, followed by its weight. */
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
                (isCall ? 1 : 0)
                    + (isRetired ? 2 : 0)
                    + (isExact ? 8 : 0)
                    + (isProcess ? 16 : 0)
                    + HAS_WEIGHT
                    + (isOfWorker ? 64 : 0))
            .mapToObj(Long::toString)
            .collect(Collectors.joining(" "))
        + " "
        + weight;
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
    job.isRetired = (flags & (2 | 4)) != 0;
    job.isExact = (flags & 8) != 0;
    job.isProcess = (flags & 16) != 0;
    job.isOfWorker = (flags & 64) != 0;
    job.weight = (flags & HAS_WEIGHT) == 0 ? 1 : Double.parseDouble(parts[SAVED_NUMBERS]);
    return job;
  }
}
