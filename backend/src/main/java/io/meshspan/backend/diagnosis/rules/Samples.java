package io.meshspan.backend.diagnosis.rules;

import java.util.Arrays;
import java.util.function.LongPredicate;

/** The latest values of a measure. */
final class Samples {
  private final long[] values;
  private int size;
  private int next;

  Samples(int capacity) {
    values = new long[capacity];
  }

  void add(long value) {
    values[next] = value;
    next = (next + 1) % values.length;
    size = Math.min(size + 1, values.length);
  }

  void clear() {
    size = 0;
    next = 0;
  }

  int size() {
    return size;
  }

  /** Returns 0 without values. */
  long quantile(double share) {
    long[] sorted = Arrays.copyOf(values, size);
    Arrays.sort(sorted);
    return size == 0 ? 0 : sorted[Math.min(size - 1, (int) (share * size))];
  }

  long max() {
    return Arrays.stream(values, 0, size).max().orElse(0);
  }

  /**
   * The probability of at least so many failures, if these values are earlier outcomes: the tail of
   * a binomial distribution.
   */
  double chanceOf(LongPredicate isFailure, int failures, int trials) {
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
