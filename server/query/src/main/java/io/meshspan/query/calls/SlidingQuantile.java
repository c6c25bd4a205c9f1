package io.meshspan.query.calls;

import java.util.Arrays;

/**
 * Computes quantiles over a sliding window of durations, with a Fenwick tree over their distinct
 * values. Each step takes logarithmic time.
 */
final class SlidingQuantile {
  private final long[] durations;
  private final long[] sorted;
  private final int[] tree;
  private int first;
  private int end;

  SlidingQuantile(long[] durations) {
    this.durations = durations;
    sorted = Arrays.stream(durations).distinct().sorted().toArray();
    tree = new int[sorted.length + 1];
  }

  /** Moves the window. The indices must not decrease. */
  void moveTo(int newFirst, int newEnd) {
    for (; end < newEnd; end++) {
      count(durations[end], 1);
    }
    for (; first < newFirst; first++) {
      count(durations[first], -1);
    }
  }

  private void count(long duration, int change) {
    for (int i = Arrays.binarySearch(sorted, duration) + 1; i < tree.length; i += i & -i) {
      tree[i] += change;
    }
  }

  /** Returns the quantile by the nearest rank. The window must not be empty. */
  long quantile(double share) {
    int rank = Math.max(1, (int) Math.ceil(share * (end - first)));
    int index = 0;
    for (int step = Integer.highestOneBit(sorted.length); step > 0; step >>= 1) {
      int next = index + step;
      if (next < tree.length && tree[next] < rank) {
        index = next;
        rank -= tree[next];
      }
    }
    return sorted[index];
  }
}
