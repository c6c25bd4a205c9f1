package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.detect.jvm.ServiceEvidence.JOINING;
import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.baseline.rhythm.Rhythm;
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
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.model.runtime.MessageReport;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The latest series of one message on one node, and what it amounts to.
 *
 * @param recentRate its events a second since the previous report
 * @param pause the latest time without it, between two reports
 */
record WatchedMessage(
    NodeEvidence node,
    MessageReport report,
    MessageTraits traits,
    SpanRef span,
    boolean isWithinSpan,
    double recentRate,
    long pause) {
  /** A single event waits this long for a stop or a symptom that accounts for it. */
  private static final long SINGLE_DELAY = 15 * SECOND;

  private static final long SINGLE_KEPT = 3 * MINUTE;

  /** A resource is available again after this time without an error. */
  private static final long EXHAUSTED_KEPT = 90 * SECOND;

  /** After a cold start, a node may wait this long for peers that have sent nothing yet. */
  static final long COLD_START = 3 * MINUTE;

  /** What all nodes have logged for this long is how they work. */
  private static final long CHRONIC = HOUR;

  /** Marks the rhythm of the series that came with an alert. They are no habit. */
  private static final String WITH_ALERT = " with an alert";

  /** The agent counts events in intervals of this length, and dates a series to within one. */
  private static final long INTERVAL = 5 * SECOND;

  /** A rise of the rate to this multiple makes a known message new again. */
  private static final int RATE_FACTOR = 8;

  /** With fewer events a second, one burst would exceed that multiple. */
  private static final double STEADY_RATE = 0.1;

  /** A series of this length is no burst. */
  private static final long NO_BURST = 5 * MINUTE;

  /** The agent reports a young series, an older one and old information at most this far apart. */
  private static final long YOUNG_GAP = 15 * SECOND;

  private static final long OLDER_GAP = 40 * SECOND;
  private static final long OLD_GAP = 6 * MINUTE;
  private static final long YOUNG = 50 * SECOND;
  private static final long OLD = 4 * MINUTE;

  private static final int MIN_INTERVALS = 3;
  private static final double FLOOD_PER_SECOND = 2;

  static WatchedMessage after(
      WatchedMessage earlier,
      boolean isSameSeries,
      NodeEvidence node,
      MessageReport report,
      MessageTraits traits,
      SpanRef span,
      boolean isWithinSpan) {
    long pause = earlier == null ? 0 : report.lastAt() - earlier.report.lastAt();
    long added = isSameSeries ? report.series().count() - earlier.report.series().count() : 0;
    double rate =
        added > 0 ? perSecond(added, pause) : perSecond(report.series().count(), length(report));
    // A message that is logged both within and outside spans must not change sides.
    boolean isWithin = isSameSeries ? earlier.isWithinSpan : isWithinSpan;
    boolean isSameBurst = earlier != null && pause < YOUNG_GAP && length(report) < YOUNG;
    long longest = isSameBurst ? earlier.pause : pause > NO_BURST ? 0 : pause;
    return new WatchedMessage(node, report, traits, span, isWithin, rate, longest);
  }

  Clue clue(Reporter reporter, long time) {
    long idle = time - report.lastAt();
    if (!traits.exhausted().isEmpty()) {
      // A failed disk has its own rule, which knows the directory. A foretold crash cannot wait.
      boolean isOwn =
          (time - since() > INTERVAL || (node.isAway() && !node.alerts.all().isEmpty()))
              && !node.hadSince(reporter, KindNames.FAILED_DISK, since());
      // A job that fails every few minutes is one fault.
      boolean lasts =
          isOwn
              && (idle < (node.startedAt() > report.lastAt() ? MINUTE : EXHAUSTED_KEPT)
                  || idle < pause * 5 / 4);
      return clue(
          KindNames.EXHAUSTED_RESOURCE,
          Weight.ofFault(Strength.FATAL),
          lasts ? Clue.Severity.ALERT : Clue.Severity.NOTE,
          lasts,
          names -> Sentence.EXHAUSTED.with(names, traits.exhausted(), report.quoted()));
    }
    boolean isAlerting = goesOnAlerting(KindNames.NEW_MESSAGE);
    boolean standsOut =
        isAlerting
            || (isUnexpected(reporter, time)
                && !isChronic(reporter, time)
                && recentRate >= node.service().acceptedUpTo(report.id()));
    boolean isSingleDue =
        standsOut
            && time - since() > SINGLE_DELAY
            && node.isRunningSince(since())
            && !traits.isSymptom()
            && !node.service().isAtStop(since());
    if (report.origin().equals(EnumValues.RUNTIME_MESSAGE_ORIGIN_DEAD_THREAD)) {
      return clue(
          KindNames.DEAD_THREAD,
          new Weight(role(), traits.isSymptom() ? Strength.LOW : Strength.BLOCKING, Novelty.NEW, 0),
          hintIf(isSingleDue),
          false,
          names ->
              Sentence.THREAD_DIED.with(
                  names, CodeNames.line(report.thread(), 80), report.quoted()));
    }
    boolean goesOn = goesOn(time);
    boolean hasLasted = isAlerting || (repeats() && isNotable() && hasLasted(reporter, time));
    boolean mayFollowRestart = !hasLasted && !traits.isConnectionCause() && isAtRestart();
    Novelty age = standsOut && wasAlwaysThere() ? Novelty.FROM_START : Novelty.NEW;
    Novelty novelty = !standsOut ? Novelty.USUAL : mayFollowRestart ? Novelty.AT_RESTART : age;
    return clue(
        KindNames.NEW_MESSAGE,
        new Weight(role(), strength(), novelty, isInformation() ? 0 : 1),
        hintIf(
            (standsOut && goesOn && hasLasted)
                || (isSingleDue && idle < SINGLE_KEPT && isSevere())),
        goesOn && standsOut && traits.isConnectionCause(),
        this::describe);
  }

  private Clue clue(
      String kind,
      Weight weight,
      Clue.Severity severity,
      boolean mayCause,
      Function<List<String>, Statement> sentence) {
    return new Clue(
        node,
        report.id(),
        report.text().exceptionKey().orElse(report.id()),
        kind,
        since(),
        report.lastAt(),
        weight,
        severity,
        mayCause,
        sentence,
        report,
        span);
  }

  private static Clue.Severity hintIf(boolean isHint) {
    return isHint ? Clue.Severity.HINT : Clue.Severity.NOTE;
  }

  Statement describe(List<String> names) {
    if (isOfLogging()) {
      return Sentence.LOGGING_FAILED.with(names, report.quoted());
    }
    if (report.series().count() <= 1) {
      return Sentence.LOGGED.with(names, report.quoted());
    }
    return (names.size() == 1 ? Sentence.LOGGED_REPEATEDLY : Sentence.LOGGED_BY_SEVERAL)
        .with(
            names,
            report.series().count(),
            Duration.ofNanos(Math.max(SECOND, length())),
            report.quoted());
  }

  private Role role() {
    return traits.isSymptom() ? Role.HARM : Role.FAULT;
  }

  /** Its level counts, and so does an exception or repetition. */
  private Strength strength() {
    boolean hasException = !report.text().exceptionType().isEmpty();
    if (report.level().equals(EnumValues.RUNTIME_MESSAGE_LEVEL_ERROR)) {
      return hasException ? Strength.CULPRIT : repeats() ? Strength.HIGH : Strength.MEDIUM;
    } else if (hasException) {
      return traits.isConnectionCause()
          ? Strength.CULPRIT
          : repeats() ? Strength.HIGH : Strength.MEDIUM;
    } else if (traits.isComplaint()) {
      return repeats() ? Strength.MEDIUM : Strength.LOW;
    }
    return isFlood() ? Strength.LOW : Strength.NONE;
  }

  /** One event is enough. While nodes start, a system's own exceptions are part of its protocol. */
  private boolean isSevere() {
    String type = report.text().exceptionType();
    return isOfLogging()
        || (node.isServer()
            && report.isFirstSeries()
            && report.level().equals(EnumValues.RUNTIME_MESSAGE_LEVEL_ERROR)
            && (isAtRestart()
                ? type.startsWith("java") && !traits.isAboutConnection()
                : !type.isEmpty()));
  }

  private boolean isOfLogging() {
    return report.origin().equals(EnumValues.RUNTIME_MESSAGE_ORIGIN_LOGGING);
  }

  /** Whether it has gone on for longer than a start, or the absence of a peer, accounts for. */
  private boolean hasLasted(Reporter reporter, long time) {
    ServiceEvidence service = node.service();
    if (traits.isSymptom() && (isInformation() || service.isAtStop(since()))) {
      return false; // a peer that has stopped in order may never return to its address
    }
    long from =
        Math.max(since(), node.startedAt() + (traits.isSymptom() ? COLD_START : Launch.STARTING));
    if (isAtRestart() && report.series().intervals() < 2 * MIN_INTERVALS) {
      return false; // a few events may each belong to another restart
    }
    boolean isSparse = report.series().intervals() * 2 * INTERVAL < length();
    if (isSparse
        || traits.isAboutConnection()
        || !traits.isComplaint()
        || service.isAtStop(since())) {
      from = Math.max(from, service.calmSince(since(), time));
    }
    long needed = reporter.limits(node.findingKey(KindNames.NEW_MESSAGE)).nanos(Limit.FOR);
    return report.lastAt() - from >= needed
        && (traits.isComplaint() || (isFlood() && node.isServer() && !isAtRestart()));
  }

  private boolean isAtRestart() {
    return node.service().isAtStop(since()) || node.service().isAtStart(since());
  }

  private boolean repeats() {
    return report.series().intervals() >= (isInformation() ? MIN_INTERVALS + 2 : MIN_INTERVALS);
  }

  private boolean isInformation() {
    return report.level().equals(EnumValues.RUNTIME_MESSAGE_LEVEL_INFO);
  }

  private boolean isFlood() {
    return report.series().intervals() > 2 * MIN_INTERVALS && rate() >= FLOOD_PER_SECOND;
  }

  /** The agent reports an older series less often. */
  private long maxIdle() {
    long pause =
        length() < YOUNG ? YOUNG_GAP : isInformation() && length() > OLD ? OLD_GAP : OLDER_GAP;
    return pause + 2 * length() / Math.max(1, report.series().intervals());
  }

  /** Whether this series has a good part of all events, or far more than a steady rate before. */
  private boolean isNew() {
    long earlier = report.total() - report.series().count();
    boolean hasRisen = (usualRate() >= STEADY_RATE || length() > NO_BURST) && isAboveUsualRate();
    return (4 * report.series().count() >= earlier || hasRisen)
        && !(wasAlwaysThere() && node.service().initialRates.get(report.id()) < STEADY_RATE);
  }

  /** Whether its service was never seen without it, and has not logged it far less often. */
  private boolean wasAlwaysThere() {
    ServiceEvidence service = node.service();
    long age = report.lastAt() - report.firstAt();
    long firstDue = JOINING + Math.min(NO_BURST, 3 * age / Math.max(1, report.total() - 1));
    boolean isFromStart = report.firstAt() - firstDue < service.errors.firstStart;
    if (isFromStart && age > JOINING && report.total() >= MIN_INTERVALS) {
      service.initialRates.merge(report.id(), perSecond(report.total(), age), Math::min);
    }
    Double initial = service.initialRates.get(report.id());
    return initial != null
        && (report.series().count() < MIN_INTERVALS || rate() < RATE_FACTOR * initial)
        && !service.isRareAmongPeers(node, report.id());
  }

  private double usualRate() {
    return perSecond(report.total() - report.series().count(), since() - report.firstAt());
  }

  /** Its steady rate before this series, or 0. */
  double baseline() {
    return isAboveUsualRate() ? usualRate() : 0;
  }

  /** Whether an open alert rests on it, and it has not fallen back to its rate before that. */
  boolean goesOnAlerting(String kind) {
    return node.alerts
        .find(kind, report.id())
        .filter(it -> recentRate >= 2 * it.symptom().baseline())
        .filter(any -> recentRate >= node.service().acceptedUpTo(report.id()))
        .isPresent();
  }

  private boolean isAboveUsualRate() {
    return rate() >= RATE_FACTOR * usualRate();
  }

  /** The events of earlier faults do not make the next series usual. */
  private boolean recursWithAlerts(Reporter reporter, long time) {
    return repeats() && isAboveUsualRate() && rhythm(reporter, WITH_ALERT).longest(time) > 0;
  }

  private static double perSecond(long count, long nanos) {
    return 1e9 * (double) count / (double) Math.max(INTERVAL, nanos);
  }

  /** Whether it is new, and does not come each day at this time, or with each restart. */
  boolean isUnexpected(Reporter reporter, long time) {
    if (traits.isRoutine() || !(isNew() || recursWithAlerts(reporter, time))) {
      return false;
    }
    Rhythm rhythm = rhythm(reporter, "");
    return !isNotable()
        || length() >= rhythm.usual(time) * 3 / 2
        || !(isAtRestart() || rhythm.countAtTimeOf(since()) >= 2);
  }

  /** Whether it comes all the time, on most nodes. */
  private boolean isChronic(Reporter reporter, long time) {
    return isNotable()
        && (length() >= CHRONIC || (isAtRestart() && rhythm(reporter, "").longest(time) >= CHRONIC))
        && !node.service().isRareAmongPeers(node, report.id());
  }

  boolean goesOn(long time) {
    return repeats() && time - report.lastAt() < maxIdle() && node.isRunningSince(since());
  }

  /** Its events a second. */
  double rate() {
    return perSecond(report.series().count(), length());
  }

  /** Remembers the series for all nodes of the service. Call it when the series has ended. */
  void learn(Reporter reporter) {
    if (isNotable()) {
      rhythm(reporter, node.service().hadAlertWith(report.id(), since()) ? WITH_ALERT : "")
          .add(since(), report.lastAt() + INTERVAL, Rhythm.MAX_MEMORY);
    }
  }

  /** Most messages are plain information, which is neither a hint nor worth remembering. */
  private boolean isNotable() {
    return traits.isComplaint() || isFlood();
  }

  /** Its rank at the limit of a node's messages. */
  int importance() {
    return !traits.exhausted().isEmpty() ? 2 : traits.isConnectionCause() ? 1 : 0;
  }

  private Rhythm rhythm(Reporter reporter, String suffix) {
    return reporter
        .rhythms()
        .of(node.service().findingKey(KindNames.NEW_MESSAGE), report.id() + suffix);
  }

  long since() {
    return report.series().since();
  }

  private long length() {
    return length(report);
  }

  private static long length(MessageReport report) {
    return report.lastAt() - report.series().since();
  }
}
