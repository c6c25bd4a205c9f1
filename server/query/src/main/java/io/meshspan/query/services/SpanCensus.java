package io.meshspan.query.services;

import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.store.SpanCountObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Counts the spans of each step, and keeps the start of every n-th span. The store counts much
 * faster than it reads traces.
 */
final class SpanCensus implements SpanCountObserver {
  private static final int MAX_STARTS = 1_024;
  private static final int CALLS_BETWEEN_CHECKS = 4_096;

  private final Steps steps;
  private final Deadline deadline;
  private final long[] counts;

  // For each step, start i < size is that of its span number i << shift.
  private final long[][] starts;
  private final int[] sizes;
  private final int[] shifts;

  private final SplittableRandom random = new SplittableRandom(1);
  private long calls;

  // Most spans start in the step of the span before.
  private int step;
  private TimeRange current;

  private boolean isOutOfTime;

  private SpanCensus(Steps steps, Deadline deadline) {
    this.steps = steps;
    this.deadline = deadline;
    this.current = steps.at(0);
    this.counts = new long[steps.count()];
    this.starts = new long[steps.count()][MAX_STARTS];
    this.sizes = new int[steps.count()];
    this.shifts = new int[steps.count()];
  }

  /** Counts the matching spans in a part of the steps' range. */
  static SpanCensus of(
      QueryService queries, Steps steps, TimeRange part, SpanPredicate test, Deadline deadline) {
    SpanCensus census = new SpanCensus(steps, deadline);
    queries.count(part, test, steps.nanos(), census);
    return census;
  }

  @Override
  public Next accept(long epochNanos, long spans) {
    if (spans > 0) {
      add(epochNanos, spans);
    }
    isOutOfTime |= ++calls % CALLS_BETWEEN_CHECKS == 0 && deadline.isExpired();
    return isOutOfTime ? Next.STOP : Next.CONTINUE;
  }

  private void add(long start, long spans) {
    if (!current.contains(start)) {
      step = steps.indexOf(start);
      current = steps.at(step);
    }
    counts[step] += spans;
    while ((long) sizes[step] << shifts[step] < counts[step]) {
      if (sizes[step] == MAX_STARTS) {
        sizes[step] /= 2;
        shifts[step]++;
        for (int i = 0; i < sizes[step]; i++) {
          starts[step][i] = starts[step][2 * i];
        }
      }
      starts[step][sizes[step]++] = start;
    }
  }

  boolean isComplete() {
    return !isOutOfTime;
  }

  long total() {
    return Arrays.stream(counts).sum();
  }

  long count(int step) {
    return counts[step];
  }

  /**
   * Splits a non-empty step into {@code parts} strata with equally many spans, and returns the
   * start of a random span from each.
   */
  long[] randomStarts(int step, int parts) {
    long[] sorted = Arrays.copyOf(starts[step], sizes[step]);
    Arrays.sort(sorted);
    long[] chosen = new long[parts];
    for (int i = 0; i < parts; i++) {
      chosen[i] = sorted[(i * sorted.length + random.nextInt(sorted.length)) / parts];
    }
    return chosen;
  }
}
