package io.meshspan.mesh.autonomic;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * The normal range of a value: the median and the median absolute deviation of its latest values.
 * Up to half of these may be outliers.
 */
final class Baseline {
  static final int MIN_VALUES = 6;
  static final int MAX_VALUES = 60;

  /** Converts the median absolute deviation of a normal distribution to its standard deviation. */
  private static final double TO_STANDARD = 1.4826;

  /** Smaller deviations than this share of the median, or than {@link #NOISE}, are noise. */
  private static final double NOISE_SHARE = 0.2;

  private static final double NOISE = 1;

  private final Deque<Double> values = new ArrayDeque<>();
  private double median;
  private double deviation;

  boolean isKnown() {
    return values.size() >= MIN_VALUES;
  }

  /** The robust z-score of a value above the median; 0 below it, and without enough values. */
  double zScore(double value) {
    double noise = Math.max(NOISE, NOISE_SHARE * median);
    return isKnown() ? Math.max(0, (value - median) / Math.max(noise, deviation)) : 0;
  }

  void add(double value) {
    if (values.size() == MAX_VALUES) {
      values.removeFirst();
    }
    values.addLast(value);
    double[] all = values.stream().mapToDouble(Double::doubleValue).toArray();
    median = medianOf(all);
    deviation =
        TO_STANDARD * medianOf(Arrays.stream(all).map(each -> Math.abs(each - median)).toArray());
  }

  private static double medianOf(double[] unsorted) {
    Arrays.sort(unsorted);
    int middle = unsorted.length / 2;
    return unsorted.length % 2 == 1
        ? unsorted[middle]
        : (unsorted[middle - 1] + unsorted[middle]) / 2;
  }

  double median() {
    return median;
  }

  double deviation() {
    return deviation;
  }
}
