package io.meshspan.query.services;

import io.meshspan.query.Deadline;
import io.meshspan.query.QueryService;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Counts the spans of each step, and keeps a reservoir sample of their starts. It reads columns,
 * which is much faster than reading traces.
 */
final class SpanCensus implements SpanObserver {
  private static final int RESERVOIR = 512;
  private static final int CALLS_BETWEEN_CHECKS = 4_096;

  private final Steps steps;
  private final Deadline deadline;
  private final long[] counts;
  private final long[][] starts;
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
    this.starts = new long[steps.count()][RESERVOIR];
  }

  /** Counts the matching spans in a part of the steps' range. */
  static SpanCensus of(
      QueryService queries, Steps steps, TimeRange part, SpanPredicate test, Deadline deadline) {
    SpanCensus census = new SpanCensus(steps, deadline);
    queries.observe(SpanProjection.of(part, test), census);
    return census;
  }

  @Override
  public Next accept(SpanCursor span) {
    long start = span.startEpochNanos();
    if (!current.contains(start)) {
      step = steps.indexOf(start);
      current = steps.at(step);
    }
    long seen = counts[step]++;
    long slot = seen < RESERVOIR ? seen : random.nextLong(seen + 1);
    if (slot < RESERVOIR) {
      starts[step][(int) slot] = start;
    }
    return onIdle();
  }

  @Override
  public Next onIdle() {
    isOutOfTime |= ++calls % CALLS_BETWEEN_CHECKS == 0 && deadline.isExpired();
    return isOutOfTime ? Next.STOP : Next.CONTINUE;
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
    long[] sorted = Arrays.copyOf(starts[step], (int) Math.min(RESERVOIR, counts[step]));
    Arrays.sort(sorted);
    long[] chosen = new long[parts];
    for (int i = 0; i < parts; i++) {
      chosen[i] = sorted[(i * sorted.length + random.nextInt(sorted.length)) / parts];
    }
    return chosen;
  }
}
