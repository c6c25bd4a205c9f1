package io.meshspan.bench.cost;

import java.util.Optional;
import org.openjdk.jmh.util.ListStatistics;

/** The 95 % confidence interval of a mean, by Student's t-distribution. */
record ConfidenceInterval(double low, double high) {
  private static final int MIN_VALUES = 3;

  /** Empty for fewer than three values. They must be independent of each other. */
  static Optional<ConfidenceInterval> ofMean(double[] values) {
    if (values.length < MIN_VALUES) {
      return Optional.empty();
    }
    double[] ends = new ListStatistics(values).getConfidenceIntervalAt(0.95);
    return Optional.of(new ConfidenceInterval(ends[0], ends[1]));
  }

  boolean contains(double value) {
    return low <= value && value <= high;
  }
}
