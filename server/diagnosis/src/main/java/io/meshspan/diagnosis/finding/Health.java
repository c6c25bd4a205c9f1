package io.meshspan.diagnosis.finding;

import static io.meshspan.diagnosis.support.Times.NEVER;

import java.util.Comparator;
import java.util.stream.Stream;

/**
 * A rule's answer to whether the fault of an open finding goes on. No answer means {@link
 * #UNKNOWN}.
 *
 * @param observedAt when the observation arrived, by the backend's clock
 * @param endedAt when the fault ended, by the clock of its spans; {@code NEVER} for when it was
 *     last seen
 */
public record Health(Answer answer, long observedAt, long endedAt) {
  /** The fault goes on, and the last report still describes it. */
  public static final Health FAULTY = new Health(Answer.FAULTY, NEVER, NEVER);

  public static final Health UNKNOWN = new Health(Answer.UNKNOWN, NEVER, NEVER);

  /** The subject no longer exists, so the answer will stay unknown. */
  public static final Health GONE = new Health(Answer.GONE, NEVER, NEVER);

  /** The furthest from a recovery comes first. */
  public enum Answer {
    FAULTY,
    UNKNOWN,
    GONE,
    HEALTHY,
    RECOVERED
  }

  /**
   * The latest observation of the subject could have shown the fault, and did not. Such
   * observations resolve a finding once they span the hold time of its last report.
   */
  public static Health healthy(long observedAt) {
    return new Health(Answer.HEALTHY, observedAt, NEVER);
  }

  /** One observation proves that the fault is over, such as a status with a leader. */
  public static Health recovered(long observedAt) {
    return recovered(observedAt, NEVER);
  }

  public static Health recovered(long observedAt, long endedAt) {
    return new Health(Answer.RECOVERED, observedAt, endedAt);
  }

  /** The health of a subject whose parts must all recover. Without parts it is unknown. */
  public static Health ofAll(Stream<Health> parts) {
    return parts
        .min(Comparator.comparing(Health::answer).thenComparingLong(Health::observedAt))
        .orElse(UNKNOWN);
  }
}
