package io.meshspan.backend.metrics;

import java.util.stream.LongStream;

/** Upper bounds of histogram buckets, in nanoseconds. */
final class HistogramBounds {
  /** The defaults of the Collector's span metrics connector: 2 ms to 15 s. */
  static final long[] CONNECTOR =
      millis(2, 4, 6, 8, 10, 50, 100, 200, 400, 800, 1_000, 1_400, 2_000, 5_000, 10_000, 15_000);

  /** The defaults of Tempo's span metrics: 2 ms, doubled thirteen times. */
  static final long[] GENERATOR = doubled(2, 14);

  /** The defaults of Tempo's service graphs: 100 ms, doubled seven times. */
  static final long[] GRAPH = doubled(100, 8);

  /** The union of both span metrics, so that each span is counted once. */
  static final long[] COUNTED =
      LongStream.concat(LongStream.of(CONNECTOR), LongStream.of(GENERATOR))
          .sorted()
          .distinct()
          .toArray();

  private HistogramBounds() {}

  private static long[] millis(long... bounds) {
    return LongStream.of(bounds).map(each -> each * 1_000_000).toArray();
  }

  private static long[] doubled(long firstMillis, int count) {
    return millis(LongStream.iterate(firstMillis, each -> 2 * each).limit(count).toArray());
  }
}
