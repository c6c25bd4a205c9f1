package io.meshspan.demo.load.mesh;

import java.util.Arrays;
import java.util.List;

/** Values whose frequencies follow Zipf's law: that of the k-th is proportional to 1/k^exponent. */
final class ZipfDistribution<T> {
  private final List<T> values;
  private final double[] cumulative;

  private ZipfDistribution(List<T> values, double[] cumulative) {
    this.values = values;
    this.cumulative = cumulative;
  }

  static <T> ZipfDistribution<T> of(double exponent, List<T> values) {
    double[] cumulative = new double[values.size()];
    double sum = 0;
    for (int i = 0; i < cumulative.length; i++) {
      sum += 1 / StrictMath.pow(i + 1, exponent);
      cumulative[i] = sum;
    }
    for (int i = 0; i < cumulative.length; i++) {
      cumulative[i] /= sum;
    }
    return new ZipfDistribution<>(List.copyOf(values), cumulative);
  }

  /** The value at this quantile, from 0 (inclusive) to 1. */
  T at(double quantile) {
    int found = Arrays.binarySearch(cumulative, quantile);
    return values.get(Math.min(found < 0 ? -found - 1 : found + 1, cumulative.length - 1));
  }
}
