package io.meshspan.diagnosis.report;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Criterion;
import java.util.Optional;

/**
 * Evidence that an alert rests on, and that must end before it is resolved. It is stored as a
 * {@link Criterion}.
 *
 * @param id that of its clue
 * @param lastAt by the node's clock
 * @param baseline the rate or value before the alert; NaN for evidence without one
 * @param level the latest rate or value; of an exit, the nanoseconds that a successor must run
 * @param hasRun false for a process that ended before it knew its node
 * @param needsRequests whether it came with traced requests, and may end merely because they do
 */
public record Symptom(
    String node,
    String id,
    String service,
    long lastAt,
    double baseline,
    double level,
    boolean hasRun,
    boolean needsRequests) {
  /** An alert is not unverified before a status has had time to show its end. */
  public static final long HOLD = 100 * SECOND;

  /** Begins the ID of a TCP stall, before the address. */
  public static final String TCP = "tcp ";

  /** Its level, if only the process that had reached the address can see the stall. */
  public static final double OF_NETWORK = 1;

  public Criterion toCriterion() {
    String value =
        "%s %s %s %s %s %s".formatted(lastAt, baseline, level, hasRun, needsRequests, service);
    return new Criterion(node, id, value, !Double.isNaN(baseline));
  }

  /** Empty for a criterion of another rule. */
  public static Optional<Symptom> of(Criterion stored) {
    String[] parts = stored.value().split(" ", 6);
    try {
      return Optional.of(
          new Symptom(
              stored.node(),
              stored.name(),
              parts[5],
              Long.parseLong(parts[0]),
              Double.parseDouble(parts[1]),
              Double.parseDouble(parts[2]),
              Boolean.parseBoolean(parts[3]),
              Boolean.parseBoolean(parts[4])));
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }
}
