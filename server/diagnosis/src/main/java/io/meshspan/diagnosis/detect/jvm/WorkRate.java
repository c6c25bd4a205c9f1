package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.jvm.Weight.Novelty;
import io.meshspan.diagnosis.detect.jvm.Weight.Strength;
import io.meshspan.diagnosis.finding.Role;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One measure of a node's work, from a total in its statuses, and whether that has fallen. */
final class WorkRate {
  /** Work is less below this share of its baseline, and is back at half as much again. */
  private static final double LESS = 0.4;

  /** Three statuses of a server. */
  private static final long INTERVAL = 13 * SECOND;

  private static final int MIN_RATES = 5;
  private static final int MAX_RATES = 20;

  /** Without an alert, less work is the new baseline after this time. */
  private static final long LEARNED = 4 * MINUTE;

  /** A rise after this much steady time may be a batch, whose end is no surprise. */
  private static final long STEADY = 10 * MINUTE;

  private static final long LONGEST_BATCH = 8 * HOUR;

  private record Rate(long until, double value) {}

  /** A fall from a baseline, which then stays, and its latest low rate. */
  record Fall(long since, long lastAt, double rate, double baseline, SpanRef span) {}

  final String attribute;
  private final NodeEvidence node;
  private final String label;
  private final double minBaseline;
  private final List<Rate> rates = new ArrayList<>();
  private long readAt = NEVER;
  private double total;
  private long lowAt = NEVER;
  private long steadyFrom = Long.MAX_VALUE;

  /** The baseline before a sharp rise, until it is forgotten. */
  private Rate beforeBatch = new Rate(NEVER, 0);

  private double rate;

  /** Null unless one of the last two readings is low. */
  Fall fall;

  /** Whether the fall is work that no peer has taken over. */
  boolean isLoss;

  WorkRate(NodeEvidence node, String attribute, String label, double minBaseline) {
    this.node = node;
    this.attribute = attribute;
    this.label = label;
    this.minBaseline = minBaseline;
  }

  /** Takes a status, and returns whether its clue has changed. */
  boolean add(Span status, long at) {
    double reported = SpanFields.of(status).decimal(attribute);
    boolean isNewProcess = node.startedAt() > readAt;
    boolean hasNotWrittenYet = readAt != NEVER && (isNewProcess || total == 0);
    if (at - readAt < INTERVAL || !(reported >= 0 || hasNotWrittenYet)) {
      return false;
    }
    long from = readAt;
    double before = isNewProcess ? 0 : total;
    total = reported >= 0 ? reported : 0;
    readAt = at;
    if (from == NEVER || total < before) {
      steadyFrom = at + STEADY;
      return false;
    }
    rate = (total - before) * SECOND / (double) (at - from);
    boolean hadFallen = fall != null;
    compare(from, at, SpanRef.of(status, node.name()));
    rates.add(new Rate(at, rate));
    rates.subList(0, Math.max(0, rates.size() - MAX_RATES)).clear();
    return hadFallen || fall != null;
  }

  private void compare(long from, long at, SpanRef span) {
    double usual = baseline();
    // A further batch renews what is known of the first, unlike a peak within it.
    boolean mayBeBatch =
        at < beforeBatch.until ? usual * LESS <= beforeBatch.value : at > steadyFrom;
    if (mayBeBatch && rate * LESS > usual) {
      beforeBatch = new Rate(at + LONGEST_BATCH, usual);
    }
    boolean isLow = usual >= minBaseline && rate < LESS * usual;
    // After a restart of the backend or of the service, only the alert knows the baseline.
    double kept =
        fall != null
            ? fall.baseline
            : node.alerts
                .find(KindNames.IMPAIRED_WORK, attribute)
                .map(it -> it.symptom().baseline())
                .orElse(0.0);
    if (isLow && (fall == null || from - lowAt > 3 * INTERVAL)) {
      fall = new Fall(from + (long) ((double) (at - from) * rate / usual), at, rate, usual, span);
    } else if (rate < 1.5 * LESS * kept) {
      fall = new Fall(fall == null ? from : fall.since, at, rate, kept, span);
    } else if (fall != null && fall.lastAt < from) {
      fall = null; // not at the first reading, since a stalled server works in bursts
    }
    lowAt = isLow ? at : lowAt;
    steadyFrom = fall == null ? steadyFrom : at + HOUR;
  }

  /** The rate per second; during a fall, its latest low one. */
  double rate() {
    return fall == null ? rate : fall.rate;
  }

  /** A node that has joined since then had no work, and only takes some over. */
  double usualBefore(long time) {
    return fall != null ? fall.baseline : node.firstStartedAt() > time - MINUTE ? 0 : baseline();
  }

  boolean isMeasuredAfter(long time) {
    return !rates.isEmpty() && readAt > time;
  }

  /** The lower quartile, so that the pauses of uneven work are usual. */
  private double baseline() {
    return rates.size() < MIN_RATES
        ? 0
        : rates.stream().mapToDouble(Rate::value).sorted().toArray()[rates.size() / 4];
  }

  /** Learns the present level in time, unless an alert has come with it. */
  void learnUnless(boolean hasAlert) {
    if (hasAlert) {
      rates.removeIf(it -> it.until > fall.since);
    } else if (fall.lastAt - fall.since > (isLoss ? LEARNED : MINUTE)) {
      fall = null;
    }
  }

  Optional<Clue> clue() {
    if (fall == null || node.isAway()) {
      return Optional.empty();
    }
    boolean isAfterBatch = readAt < beforeBatch.until && rate >= LESS * beforeBatch.value;
    // Bytes vary too much for a hint, and traced requests say more about a service's work.
    boolean mayBeHint = equals(node.writes) && !node.hasServedAfter(NEVER);
    boolean isHint = mayBeHint && isLoss && !isAfterBatch && fall.lastAt - fall.since > MINUTE;
    double share = fall.rate / fall.baseline;
    return Optional.of(
        new Clue(
            node,
            attribute,
            KindNames.LESS_WORK,
            KindNames.LESS_WORK,
            fall.since,
            fall.lastAt,
            new Weight(
                Role.HARM, Strength.NONE, isAfterBatch ? Novelty.USUAL : Novelty.NEW, -share),
            isHint ? Clue.Severity.HINT : Clue.Severity.NOTE,
            false,
            names -> Sentence.LESS_WORK.with(names, label, Texts.percent(share)),
            fall,
            fall.span));
  }
}
