package io.meshspan.diagnosis.detect.declared;

import io.meshspan.diagnosis.finding.FindingKey;
import java.util.List;

/**
 * Finds the violations of one type of invariant. Sampling, delays and wrong clocks may hide a
 * violation, but must never produce one.
 */
interface Comparison {
  /** Spans with equal keys are compared. */
  record Key(ComparedGroup group, List<String> per, int run) {}

  /**
   * Values that contradict each other.
   *
   * @param values of all sides; for a value that has decreased, the earlier and the later one
   * @param example gives the attributes in the finding's sentence
   * @param isRepeated whether each side has as many spans as the rule's {@code reports}
   */
  record Violation(
      FindingKey findingKey,
      ComparedGroup group,
      List<ReportedValue> values,
      SpanReport example,
      long since,
      long until,
      boolean isRepeated) {}

  void add(Key key, ReportedValue value, SpanReport report);

  /** Takes a span in which a process has no value. */
  default void addNone(Key key, ComparedProcess sender, long end) {}

  /** Returns the violations that last, or that have been confirmed since the last call. */
  List<Violation> violations(long now);
}
