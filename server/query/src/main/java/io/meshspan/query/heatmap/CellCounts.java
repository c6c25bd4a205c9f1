package io.meshspan.query.heatmap;

import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.TimeRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** The grid of a {@link Heatmap} while it is counted. Not thread-safe. */
final class CellCounts {
  private static final int BUCKETS = Long.SIZE;
  private static final long DAY_NANOS = TimeUnit.DAYS.toNanos(1);

  /** Steps that end at round times of the clock. Longer ones are whole days. */
  private static final List<Long> ROUND_STEPS =
      LongStream.concat(
              LongStream.of(1, 2, 5, 10, 20, 50, 100, 200, 500).map(TimeUnit.MILLISECONDS::toNanos),
              LongStream.of(
                      1, 2, 3, 5, 10, 15, 30, 60, 120, 180, 300, 600, 900, 1_800, 3_600, 7_200,
                      10_800, 21_600, 43_200)
                  .map(TimeUnit.SECONDS::toNanos))
          .boxed()
          .toList();

  private final long start;
  private final long stepNanos;
  private final int steps;

  // By bucket, then step.
  private final long[][] spans;
  private final long[][] errors;

  CellCounts(TimeRange range, int maxSteps) {
    long shortest = (range.endEpochNanos() - range.startEpochNanos() - 1) / maxSteps + 1;
    stepNanos =
        ROUND_STEPS.stream()
            .filter(step -> step >= shortest)
            .findFirst()
            .orElse(((shortest - 1) / DAY_NANOS + 1) * DAY_NANOS);
    start = range.startEpochNanos() - range.startEpochNanos() % stepNanos;
    steps = (int) ((range.endEpochNanos() - start) / stepNanos) + 1;
    spans = new long[BUCKETS][steps];
    errors = new long[BUCKETS][steps];
  }

  long start() {
    return start;
  }

  long stepNanos() {
    return stepNanos;
  }

  int steps() {
    return steps;
  }

  /** Adds a span, or a group of spans with one step, bucket and outcome. It must have the codes. */
  void add(SpanCursor group) {
    int bucket = SpanRollup.bucket(group.durationNanos());
    int step = (int) ((group.startEpochNanos() - start) / stepNanos);
    spans[bucket][step] += group.count();
    if (SpanOutcome.isFailure(group.series().status(), group::attribute)) {
      errors[bucket][step] += group.count();
    }
  }

  /**
   * Empties the highest buckets, as long as they have at most {@code maxSpans} together. Returns
   * the longest duration of the buckets that remain, or -1 if none does.
   */
  long removeSlowest(long maxSpans) {
    long removed = 0;
    for (int bucket = BUCKETS - 1; bucket >= 0; bucket--) {
      removed += Arrays.stream(spans[bucket]).sum();
      // The highest bucket has no longest duration that a long could exceed.
      if (removed > maxSpans && bucket < BUCKETS - 1) {
        return 1L << bucket;
      }
      Arrays.fill(spans[bucket], 0);
      Arrays.fill(errors[bucket], 0);
    }
    return -1;
  }

  List<Heatmap.Cell> cells() {
    List<Heatmap.Cell> cells = new ArrayList<>();
    for (int step = 0; step < steps; step++) {
      for (int bucket = 0; bucket < BUCKETS; bucket++) {
        if (spans[bucket][step] > 0) {
          cells.add(new Heatmap.Cell(step, bucket, spans[bucket][step], errors[bucket][step]));
        }
      }
    }
    return cells;
  }
}
