package io.meshspan.mesh.autonomic;

import io.meshspan.mesh.autonomic.Reading.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Scores the readings of one cycle. Round-trip times are compared with their past, by the robust
 * z-score of {@link Baseline}; all others with a fixed limit.
 *
 * @param scores one for each reading
 * @param recovered actions that revert measures which are no longer needed
 * @param confidence share of the readings that have a baseline or a limit, 0 to 1
 */
record Analysis(List<Anomaly> scores, List<HealingAction> recovered, double confidence) {
  static final String METHOD = "robust z-score (median, MAD) of round-trip times, limits elsewhere";

  private static final double RTT_LIMIT = 4;

  private static final double LOSS_LIMIT = 0.3;

  /** About ten seconds, at two or three entries a second. */
  private static final double LAG_LIMIT = 25;

  /** A leader this far behind delays writes by seconds. */
  private static final double LEADER_LAG_LIMIT = 10;

  /** Normal for any node at times. */
  private static final double NORMAL_LAG = 3;

  /** The share of an SVID's lifetime after which it should have been replaced; half is usual. */
  private static final double LIFETIME_LIMIT = 2.0 / 3;

  /** To be enabled again, a model has to be better than the average by a margin. */
  private static final double GOOD_MODEL_LOSS = 0.9;

  static Analysis of(List<Reading> readings, Knowledge knowledge) {
    List<Anomaly> scores = new ArrayList<>();
    List<HealingAction> recovered = new ArrayList<>();
    int withBaseline = 0;
    for (Reading reading : readings) {
      if (reading.quantity() != Quantity.LINK_RTT || knowledge.rttOf(reading.subject()).isKnown()) {
        withBaseline++;
      }
      scores.add(score(reading, knowledge));
      recovered.addAll(revertMeasure(reading, knowledge));
    }
    double confidence = readings.isEmpty() ? 0 : (double) withBaseline / readings.size();
    return new Analysis(List.copyOf(scores), List.copyOf(recovered), confidence);
  }

  List<Anomaly> anomalies() {
    return scores.stream().filter(Anomaly::isSignificant).toList();
  }

  /**
   * The action that reverts an active measure, if this reading shows that it is no longer needed.
   */
  private static List<HealingAction> revertMeasure(Reading reading, Knowledge knowledge) {
    return measureAgainst(reading.quantity())
        .filter(measure -> isNormal(reading))
        .filter(
            measure ->
                knowledge.activeMeasures().contains(new HealingAction(measure, reading.subject())))
        .flatMap(HealingAction.Kind::revertedBy)
        .map(kind -> List.of(new HealingAction(kind, reading.subject())))
        .orElse(List.of());
  }

  private static Optional<HealingAction.Kind> measureAgainst(Quantity quantity) {
    return switch (quantity) {
      case PEER_REACHABLE, LINK_UP -> Optional.of(HealingAction.Kind.RE_ROUTE);
      case APPLY_LAG, LEADER_LAG -> Optional.of(HealingAction.Kind.HOLD_BACK);
      case CALL_ACCEPTED -> Optional.of(HealingAction.Kind.HOLD_CALL);
      case MODEL_LOSS -> Optional.of(HealingAction.Kind.FALL_BACK);
      default -> Optional.empty();
    };
  }

  private static boolean isNormal(Reading reading) {
    return switch (reading.quantity()) {
      case APPLY_LAG, LEADER_LAG -> reading.value() <= NORMAL_LAG;
      case MODEL_LOSS -> reading.value() < GOOD_MODEL_LOSS;
      default -> reading.value() > 0;
    };
  }

  /** Scores a reading and updates the baselines; 1 or more is an anomaly. */
  private static Anomaly score(Reading reading, Knowledge knowledge) {
    double value = reading.value();
    return switch (reading.quantity()) {
      case PEER_REACHABLE -> lost(Anomaly.Kind.PEER_LOST, reading, knowledge);
      case LINK_UP -> lost(Anomaly.Kind.LINK_DOWN, reading, knowledge);
      case LINK_RTT -> odd(reading, knowledge);
      case LINK_LOSS -> limited(Anomaly.Kind.LINK_LOSS, reading, LOSS_LIMIT);
      case LEADER_KNOWN -> at(Anomaly.Kind.LEADER_LOST, reading, 1 - value, "no leader");
      case APPLY_LAG -> limited(Anomaly.Kind.COMMIT_LAG, reading, LAG_LIMIT);
      case LEADER_LAG -> limited(Anomaly.Kind.LEADER_LAG, reading, LEADER_LAG_LIMIT);
      case EXCLUDED -> at(Anomaly.Kind.EXCLUDED, reading, value, "removed by the other nodes");
      case SVID_EXPIRY -> overdue(reading, knowledge);
      case CALL_REVERTED -> limited(Anomaly.Kind.CALL_REVERTED, reading, 1);
      case CALL_OUT_OF_GAS -> limited(Anomaly.Kind.CALL_OUT_OF_GAS, reading, 1);
      case CALL_ACCEPTED ->
          at(Anomaly.Kind.CALL_REFUSED, reading, 1 - value, "the contract would reject it");
      case MODEL_LOSS -> limited(Anomaly.Kind.MODEL_LOSS, reading, 1);
    };
  }

  private static Anomaly at(Anomaly.Kind kind, Reading reading, double score, String why) {
    return new Anomaly(kind, reading.subject(), score, why);
  }

  private static Anomaly limited(Anomaly.Kind kind, Reading reading, double limit) {
    String why = String.format(Locale.ROOT, "%.3g, limit %.3g", reading.value(), limit);
    return at(kind, reading, reading.value() / limit, why);
  }

  private static Anomaly lost(Anomaly.Kind kind, Reading reading, Knowledge knowledge) {
    if (reading.value() > 0) {
      knowledge.markSeen(reading.subject());
      return at(kind, reading, 0, "present");
    }
    return at(kind, reading, knowledge.hasSeen(reading.subject()) ? 1 : 0, "was present before");
  }

  private static Anomaly overdue(Reading reading, Knowledge knowledge) {
    double lifetime = knowledge.svidLifetime(reading.value());
    double score = lifetime <= 0 ? 1 : (lifetime - reading.value()) / (LIFETIME_LIMIT * lifetime);
    String why = String.format(Locale.ROOT, "%.0f s left of %.0f s", reading.value(), lifetime);
    return at(Anomaly.Kind.SVID_EXPIRING, reading, score, why);
  }

  private static Anomaly odd(Reading reading, Knowledge knowledge) {
    Baseline baseline = knowledge.rttOf(reading.subject());
    double deviations = baseline.zScore(reading.value());
    String why =
        String.format(
            Locale.ROOT,
            "%.1f ms, median %.1f ms: robust z-score %.1f, limit %.1f",
            reading.value(),
            baseline.median(),
            deviations,
            RTT_LIMIT);
    baseline.add(reading.value());
    return at(Anomaly.Kind.LINK_RTT, reading, deviations / RTT_LIMIT, why);
  }
}
