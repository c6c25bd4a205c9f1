package io.meshspan.query.services;

import io.meshspan.query.Deadline;
import io.meshspan.query.QueryService;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.StartObserver;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Counts the spans of each step, and keeps a reservoir sample of their starts. The store counts
 * them, which is much faster than reading traces.
 */
final class SpanCensus implements StartObserver {
  private static final int RESERVOIR = 512;
  private static final int CALLS_BETWEEN_CHECKS = 4_096;

  private final Steps steps;
  private final Deadline deadline;
  private final long[] counts;
  private final long[][] starts;
  private final SplittableRandom random = new SplittableRandom(1);
  private long calls;
  private boolean isOutOfTime;

  private SpanCensus(Steps steps, Deadline deadline) {
    this.steps = steps;
    this.deadline = deadline;
    this.counts = new long[steps.count()];
    this.starts = new long[steps.count()][RESERVOIR];
  }

  /** Counts the matching spans in a part of the steps' range. */
  static SpanCensus of(
      QueryService queries, Steps steps, TimeRange part, SpanPredicate test, Deadline deadline) {
    SpanCensus census = new SpanCensus(steps, deadline);
    queries.count(part, test, steps.nanos(), census);
    return census;
  }

  @Override
  public Next accept(long spans, long firstStart, long lastStart) {
    int step = steps.indexOf(firstStart);
    // Spans that the store has summed up are taken as evenly spread.
    long distance = (lastStart - firstStart) / Math.max(1, spans - 1);
    long seen = counts[step];
    counts[step] += spans;
    long filled = 0;
    for (; filled < spans && seen + filled < RESERVOIR; filled++) {
      starts[step][(int) (seen + filled)] =
          firstStart + distance * (spans > RESERVOIR ? random.nextLong(spans) : filled);
    }
    double share = (double) (spans - filled) / (double) counts[step];
    for (long i = (long) (share * RESERVOIR + random.nextDouble()); i > 0; i--) {
      starts[step][random.nextInt(RESERVOIR)] =
          firstStart + (spans == 1 ? 0 : distance * random.nextLong(spans));
    }
    return ++calls % CALLS_BETWEEN_CHECKS == 0 ? onIdle() : Next.CONTINUE;
  }

  @Override
  public Next onIdle() {
    isOutOfTime |= deadline.isExpired();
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

  /** The start of a random span from each of so many equally large parts of a step with spans. */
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
