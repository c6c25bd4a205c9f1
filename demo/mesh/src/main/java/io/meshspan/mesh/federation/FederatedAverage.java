package io.meshspan.mesh.federation;

import io.meshspan.mesh.learning.Vector;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * The weighted average of the clients' models (FedAvg; McMahan et al. 2017, Algorithm 1), without
 * outliers.
 */
final class FederatedAverage {
  /** Limits the weight of a client, since the number of examples is its own claim. */
  static final int MAX_EXAMPLES = 1_000;

  /**
   * An update is an outlier if it is this many times farther from the median than half of the
   * updates.
   */
  private static final double OUTLIER_FACTOR = 6;

  private static final double TOLERANCE = 1;
  private static final int MIN_TO_COMPARE = 3;

  private FederatedAverage() {}

  /** The average of one or more updates. */
  static Vector of(Collection<ModelUpdate> updates) {
    double total = updates.stream().mapToDouble(FederatedAverage::share).sum();
    Vector sum = Vector.zeros(updates.iterator().next().weights().size());
    for (ModelUpdate update : updates) {
      sum = sum.plus(share(update) / total, update.weights());
    }
    return sum;
  }

  private static double share(ModelUpdate update) {
    return Math.min(MAX_EXAMPLES, update.examples());
  }

  /** Removes updates that are far from the median of all weights. Does nothing for two updates. */
  static <K extends Comparable<K>> Map<K, ModelUpdate> withoutOutliers(
      Map<K, ModelUpdate> updates) {
    if (updates.size() < MIN_TO_COMPARE) {
      return updates;
    }
    Vector middle = median(updates.values());
    double[] distances =
        updates.values().stream()
            .mapToDouble(update -> update.weights().distanceTo(middle))
            .toArray();
    double limit = TOLERANCE + OUTLIER_FACTOR * median(distances);
    Map<K, ModelUpdate> near = new TreeMap<>(updates);
    near.values().removeIf(update -> update.weights().distanceTo(middle) > limit);
    return near;
  }

  private static Vector median(Collection<ModelUpdate> updates) {
    int size = updates.iterator().next().weights().size();
    double[] median = new double[size];
    for (int i = 0; i < size; i++) {
      int weight = i;
      median[i] = median(updates.stream().mapToDouble(one -> one.weights().at(weight)).toArray());
    }
    return Vector.of(median);
  }

  private static double median(double[] values) {
    Arrays.sort(values);
    int half = values.length / 2;
    return values.length % 2 == 1 ? values[half] : (values[half - 1] + values[half]) / 2;
  }
}
