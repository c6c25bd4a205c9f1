package io.meshspan.diagnosis.finding;

/**
 * Something that must recover before a finding is resolved, such as a job or a pool. It is stored
 * with the finding, so its rule can verify it after a restart. Absent texts are "".
 *
 * @param node the name of the node that must show the recovery
 * @param name what must recover, in the rule's own terms
 * @param value what the rule compares it with
 * @param isBaseline whether the value was learned. An operator may then accept a new level.
 */
public record Criterion(String node, String name, String value, boolean isBaseline) {
  static final String HOLD = "hold";

  /** Stores a long hold time, in nanoseconds, so that it also applies after a restart. */
  public static Criterion hold(long nanos) {
    return new Criterion("", HOLD, Long.toString(nanos), false);
  }

  public static Criterion of(String node, String name) {
    return new Criterion(node, name, "", false);
  }

  public static Criterion of(String node, String name, long number) {
    return new Criterion(node, name, Long.toString(number), false);
  }

  /** Its value as a number; 0 unless it is one. */
  public long number() {
    try {
      return Long.parseLong(value);
    } catch (NumberFormatException e) {
      return 0;
    }
  }
}
