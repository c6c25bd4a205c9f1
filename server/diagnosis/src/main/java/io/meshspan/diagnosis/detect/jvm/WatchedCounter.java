package io.meshspan.diagnosis.detect.jvm;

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
import io.meshspan.model.runtime.CounterReport;
import io.meshspan.model.runtime.Launch;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The latest report of one counter on one node, and what it amounts to.
 *
 * @param peak the highest report of a load since then, which says most; of others, the latest
 * @param since when it became unusual, also if it has risen again since
 * @param aboveSince since when it has been at its threshold; its last report's time if it is below
 */
record WatchedCounter(
    NodeEvidence node,
    CounterReport report,
    CounterReport peak,
    long since,
    long aboveSince,
    SpanRef span) {
  /** A counter must be this many times its past, or its peers', for a finding. */
  static final int FACTOR = 10;

  /** The agent stops reporting a counter below this multiple of its baseline. */
  private static final int RECOVERED_FACTOR = 3;

  /** Load varies more without being a fault. */
  private static final int LOAD_FACTOR = 20;

  /** A new client with this share has multiplied its node's load by {@link #FACTOR}. */
  private static final double FLOOD_SHARE = 0.9;

  /** Load that has multiplied counts from this part of its threshold. */
  private static final double FLOOD_THRESHOLD = 1.0 / 3;

  /** Load may move to a peer this long before its node has stopped. */
  private static final long HANDOVER = 5 * SECOND;

  /** The agent's intervals of 5 s in which a dense rise must be seen, and a sparse one. */
  private static final int DENSE_INTERVALS = 4;

  private static final int SPARSE_INTERVALS = 6;

  /** A dense rise is seen at least this often, on average. */
  private static final long DENSE_GAP = 8 * SECOND;

  /** A counter that was high for this long before its latest rise is no burst. */
  private static final long PLATEAU = 15 * SECOND;

  /** A subject with less of the node's total is one among others. */
  private static final double MAIN_SHARE = 0.5;

  /** A client's ID and details. Each node picks its own example of clients with numbered IDs. */
  private static final Pattern CLIENT = Pattern.compile("clients? (?:like )?(.+) \\(.*");

  private static final Pattern NUMBERING = Pattern.compile("\\p{XDigit}*\\d\\p{XDigit}*");

  static WatchedCounter after(
      WatchedCounter earlier, NodeEvidence node, CounterReport report, SpanRef span) {
    boolean continues = earlier != null && earlier.report.goesOnAt(report.lastAt());
    CounterReport peak = continues ? higher(earlier.peak, report) : report;
    boolean isAbove = isAbove(report);
    if (continues && isAbove && isAbove(earlier.report)) {
      return new WatchedCounter(node, report, peak, earlier.since, earlier.aboveSince, span);
    }
    boolean beganAbove =
        isAbove && (!continues || report.since() > earlier.report.since() + SECOND);
    // What has long been a little high began to matter only now.
    long since =
        isAbove && !beganAbove
            ? Math.max(report.since(), report.lastAt() - MINUTE)
            : report.since();
    return new WatchedCounter(
        node, report, peak, since, beganAbove ? report.since() : report.lastAt(), span);
  }

  /** A flood may peak in a reading before it stands out. Takes null if there is none. */
  WatchedCounter withPeakOf(WatchedCounter reading) {
    CounterReport highest = reading == null ? peak : higher(reading.peak, peak);
    return new WatchedCounter(node, report, highest, since, aboveSince, span);
  }

  private static CounterReport higher(CounterReport earlier, CounterReport report) {
    boolean isHigher =
        report.role().equals(EnumValues.RUNTIME_COUNTER_ROLE_LOAD)
            && earlier.lastAt() > report.since()
            && earlier.value() > report.value()
            && idOf(earlier).equals(idOf(report));
    return isHigher ? earlier : report;
  }

  /**
   * Less load is enough if it has multiplied: that of a client, or through a new client that of the
   * node.
   */
  private static boolean isAbove(CounterReport report) {
    boolean hasMultiplied =
        report.role().equals(EnumValues.RUNTIME_COUNTER_ROLE_LOAD)
            && report.standsOut()
            && (report.usual() > 0
                ? report.value() >= LOAD_FACTOR * report.usual()
                : report.share() > FLOOD_SHARE && report.share() < 1);
    return report.value() >= report.threshold() * (hasMultiplied ? FLOOD_THRESHOLD : 1);
  }

  static String idOf(CounterReport report) {
    return "counter " + report.name() + " " + userOf(report);
  }

  /** Its subject, in a form that is the same on all nodes. */
  private static String userOf(CounterReport report) {
    Matcher client = CLIENT.matcher(report.subject());
    return client.matches()
        ? "client " + NUMBERING.matcher(client.group(1)).replaceAll("")
        : report.subject();
  }

  /** Of a counter that has left its past. */
  Clue unusual(Reporter reporter, long time) {
    boolean goesOn =
        report.goesOnAt(time) && node.isRunningSince(report.standsOut() ? since : report.lastAt());
    if (is(EnumValues.RUNTIME_COUNTER_ROLE_STATE)) {
      boolean lasts =
          goesOn
              && (isAlerting(KindNames.FAILED_COMPONENT)
                  || hasLasted(reporter, KindNames.FAILED_COMPONENT, since));
      return clue(
          KindNames.FAILED_COMPONENT,
          // The first failure leads.
          new Weight(Role.FAULT, Strength.HIGH, Novelty.NEW, (double) -since),
          lasts ? Clue.Severity.ALERT : Clue.Severity.NOTE,
          names -> Sentence.COMPONENT_FAILED.with(names, report.title(), report.state()));
    }
    Function<List<String>, Statement> sentence =
        names ->
            (names.size() == 1 ? Sentence.COUNTER : Sentence.COUNTER_OF_SEVERAL)
                .with(names, report.title(), peak.figures(), node.name());
    if (is(EnumValues.RUNTIME_COUNTER_ROLE_ERRORS) || is(EnumValues.RUNTIME_COUNTER_ROLE_LATENCY)) {
      // A cold JVM is slow.
      long from =
          is(EnumValues.RUNTIME_COUNTER_ROLE_LATENCY)
              ? Math.max(aboveSince, node.startedAt() + MINUTE)
              : aboveSince;
      boolean lasts =
          goesOn
              && (goesOnAlerting(KindNames.DEGRADED_SERVER)
                  || (!isAccepted()
                      && isSteady()
                      && hasLasted(reporter, KindNames.DEGRADED_SERVER, from)));
      return clue(
          KindNames.DEGRADED_SERVER,
          weight(Role.HARM, lasts || !mayFollowRestart() ? Novelty.NEW : Novelty.AT_RESTART),
          lasts ? Clue.Severity.ALERT : Clue.Severity.NOTE,
          sentence);
    }
    boolean isUsual = isUsual();
    boolean isHint =
        goesOn
            && (goesOnAlerting(KindNames.UNUSUAL_COUNTER)
                || (!isUsual && !isAccepted() && isHint(reporter, time)));
    Novelty novelty =
        isUsual ? Novelty.USUAL : isHint || !mayFollowRestart() ? Novelty.NEW : Novelty.AT_RESTART;
    return clue(
        is(EnumValues.RUNTIME_COUNTER_ROLE_SPACE) && !isHint
            ? KindNames.FILLING_DISK
            : KindNames.UNUSUAL_COUNTER,
        weight(is(EnumValues.RUNTIME_COUNTER_ROLE_TROUBLE) ? Role.HARM : Role.LOAD, novelty),
        isHint ? Clue.Severity.HINT : Clue.Severity.NOTE,
        sentence);
  }

  private boolean isAlerting(String kind) {
    return node.alerts.contains(kind, idOf(report));
  }

  /** The agent learns a level after hours or a restart, so the alert keeps its own baseline. */
  boolean goesOnAlerting(String kind) {
    return node.alerts
        .find(kind, idOf(report))
        .filter(it -> isAbove(report) && !isAccepted())
        .filter(it -> report.value() > RECOVERED_FACTOR * it.symptom().baseline())
        .isPresent();
  }

  private boolean isAccepted() {
    return report.value() < node.service().acceptedUpTo(idOf(report));
  }

  /** A node that takes up its work, or that of a peer, leaves its past without any fault. */
  private boolean isUsual() {
    return (is(EnumValues.RUNTIME_COUNTER_ROLE_LOAD) || is(EnumValues.RUNTIME_COUNTER_ROLE_BACKLOG))
        && (since < node.startedAt() + Launch.STARTING
            || (isAbove(report) && node.counters().isRoutineInService(report)));
  }

  private boolean isHint(Reporter reporter, long time) {
    boolean isLoad = is(EnumValues.RUNTIME_COUNTER_ROLE_LOAD);
    long from =
        mayFollowRestart()
            ? Math.max(aboveSince, node.service().calmSince(since, time))
            : aboveSince;
    return node.isServer()
        && isSteady()
        && report.value() >= (isLoad ? LOAD_FACTOR : FACTOR) * report.usual()
        && hasLasted(reporter, KindNames.UNUSUAL_COUNTER, from)
        && !node.counters().isInitialLevelInService(report)
        && report.lastAt() - since >= rhythm(reporter).usual(time) * 3 / 2;
  }

  /** Work moves between nodes at a restart. That does not multiply the load of a known client. */
  private boolean mayFollowRestart() {
    ServiceEvidence service = node.service();
    return (service.isAtStart(since)
            || service.isAtStop(since)
            || service.isAtStop(since + HANDOVER)
            || service.hadMemberAway(since + HANDOVER))
        && !(is(EnumValues.RUNTIME_COUNTER_ROLE_LOAD) && report.usual() > 0);
  }

  /** A few bursts are not enough, and a rolling restart may have one for each node. */
  private boolean isSteady() {
    boolean isDense = report.intervals() * DENSE_GAP >= report.lastAt() - report.since();
    return (report.intervals() >= DENSE_INTERVALS && isDense)
        || (report.intervals() >= SPARSE_INTERVALS
            && report.lastAt() > node.service().calmSince(since, report.lastAt()))
        || aboveSince < report.since() - PLATEAU;
  }

  private boolean hasLasted(Reporter reporter, String kind, long from) {
    long length = report.lastAt() - Math.max(from, node.startedAt() + Launch.STARTING);
    return length > 0 && length + SECOND >= reporter.limits(node.findingKey(kind)).nanos(Limit.FOR);
  }

  /**
   * Its size is its gain in thresholds, times its share. The ratio to its baseline would favor
   * whatever was zero before, however small it is.
   */
  private Weight weight(Role role, Novelty novelty) {
    double gain = peak.value() - (peak.usual() > 0 ? peak.usual() : 0);
    double share = peak.share() > 0 ? peak.share() : 1;
    double size = share * (report.threshold() > 0 ? gain / report.threshold() : 1);
    return new Weight(role, strength(share), novelty, size);
  }

  private Strength strength(double share) {
    boolean namesCulprit = !report.subject().isEmpty() && share >= MAIN_SHARE;
    if (isAbove(peak) || is(EnumValues.RUNTIME_COUNTER_ROLE_SPACE)) {
      return namesCulprit ? Strength.CULPRIT : Strength.HIGH;
    }
    boolean isSmall = report.threshold() > 0;
    boolean isVague =
        report.role().isEmpty() || (is(EnumValues.RUNTIME_COUNTER_ROLE_LOAD) && !namesCulprit);
    return isSmall || isVague ? Strength.LOW : Strength.MEDIUM;
  }

  /** Of a routine reading that is far above this value, the highest of the peers. */
  Clue abovePeers(double ofPeers, Reporter reporter, long time) {
    boolean isHint =
        !is(EnumValues.RUNTIME_COUNTER_ROLE_LOAD)
            && time - aboveSince < HOUR
            && !isAccepted()
            && hasLasted(
                reporter, KindNames.UNUSUAL_COUNTER, node.service().calmSince(aboveSince, time));
    return clue(
        KindNames.UNUSUAL_COUNTER,
        weight(is(EnumValues.RUNTIME_COUNTER_ROLE_LOAD) ? Role.LOAD : Role.FAULT, Novelty.NEW),
        isHint ? Clue.Severity.HINT : Clue.Severity.NOTE,
        names ->
            Sentence.COUNTER_ABOVE_PEERS.with(
                names, report.title(), report.figures(), report.amount(ofPeers)));
  }

  /** Of the routine reading of stored data. It is a note only where space is short. */
  Clue largest(long time) {
    return new Clue(
        node,
        idOf(report),
        idOf(report),
        KindNames.FILLING_DISK,
        node.startedAt(),
        time,
        weight(Role.LOAD, Novelty.NEW),
        Clue.Severity.NOTE,
        false,
        names -> Sentence.COUNTER.with(node.name(), report.title(), report.figures()),
        report,
        span);
  }

  private Clue clue(
      String kind,
      Weight weight,
      Clue.Severity severity,
      Function<List<String>, Statement> sentence) {
    // One flood or failure raises many counters of its subject.
    boolean repeatsOthers =
        !report.subject().isEmpty()
            && (report.role().isEmpty()
                || is(EnumValues.RUNTIME_COUNTER_ROLE_LOAD)
                || is(EnumValues.RUNTIME_COUNTER_ROLE_STATE));
    return new Clue(
        node,
        idOf(report),
        repeatsOthers ? userOf(report) : idOf(report),
        kind,
        since,
        report.lastAt(),
        weight,
        severity,
        false,
        sentence,
        peak,
        span);
  }

  /** Remembers it for all nodes of the service. Call it when it has ended. */
  void learn(Reporter reporter) {
    if (aboveSince < report.lastAt() && !node.service().hadAlertWith(idOf(report), since)) {
      rhythm(reporter).add(since, report.lastAt(), Rhythm.MAX_MEMORY);
    }
  }

  private Rhythm rhythm(Reporter reporter) {
    return reporter
        .rhythms()
        .of(node.service().findingKey(KindNames.UNUSUAL_COUNTER), idOf(report));
  }

  /** Its rank at the limit of a node's counters. */
  int importance() {
    boolean mayAlert =
        is(EnumValues.RUNTIME_COUNTER_ROLE_ERRORS) || is(EnumValues.RUNTIME_COUNTER_ROLE_LATENCY);
    return is(EnumValues.RUNTIME_COUNTER_ROLE_STATE) || (mayAlert && isAbove(report))
        ? 2
        : mayAlert ? 1 : 0;
  }

  boolean is(String role) {
    return report.role().equals(role);
  }
}
