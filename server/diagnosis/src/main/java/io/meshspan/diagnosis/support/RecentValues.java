package io.meshspan.diagnosis.support;

import java.util.Arrays;
import java.util.function.LongPredicate;

/** A ring buffer of the latest values. */
public final class RecentValues {
  private final int capacity;
  private long[] values = new long[4]; // grows, since most links and functions are rarely used
  private int size;
  private int next;

  public RecentValues(int capacity) {
    this.capacity = capacity;
  }

  public void add(long value) {
    if (next == values.length) {
      values = Arrays.copyOf(values, Math.min(capacity, 2 * next));
    }
    values[next] = value;
    next = (next + 1) % capacity;
    size = Math.min(size + 1, capacity);
  }

  public int size() {
    return size;
  }

  /** Returns 0 without values. */
  public long quantile(double share) {
    long[] sorted = Arrays.copyOf(values, size);
    Arrays.sort(sorted);
    return size == 0 ? 0 : sorted[Math.min(size - 1, (int) (share * size))];
  }

  /**
   * Returns the probability of at least this many failures, at the failure rate of the stored
   * values: the upper tail of a binomial distribution.
   */
  public double chanceOf(LongPredicate isFailure, int failures, int trials) {
    double rate = (Arrays.stream(values, 0, size).filter(isFailure).count() + 0.5) / (size + 1);
    double logTerm = trials * Math.log1p(-rate);
    double tail = 0;
    for (int i = 0; i <= trials; i++) {
      tail += i >= failures ? Math.exp(logTerm) : 0;
      logTerm += Math.log((trials - i) / (i + 1.0) * rate / (1 - rate));
    }
    return tail;
  }
}
