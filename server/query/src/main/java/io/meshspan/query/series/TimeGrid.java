package io.meshspan.query.series;

import io.meshspan.store.TimeRange;
import java.util.concurrent.TimeUnit;

/**
 * Consecutive intervals of the same length. An interval excludes its start and includes its end.
 *
 * @param startEpochNanos start of the first interval, in nanoseconds since 1970
 * @param endEpochNanos end of the last interval, a multiple of the step later
 * @param stepNanos above zero
 */
public record TimeGrid(long startEpochNanos, long endEpochNanos, long stepNanos) {
  public static final int MAX_INTERVALS = 10_010;

  /** The result for times outside of the grid. */
  static final int NONE = -1;

  public TimeGrid {
    if (stepNanos <= 0 || startEpochNanos < 0 || endEpochNanos <= startEpochNanos) {
      throw new IllegalArgumentException(
          "a grid from " + startEpochNanos + " to " + endEpochNanos + " by " + stepNanos);
    }
    long length = endEpochNanos - startEpochNanos;
    if (length % stepNanos != 0 || length / stepNanos > MAX_INTERVALS) {
      throw new IllegalArgumentException(
          length + " ns are not up to " + MAX_INTERVALS + " steps of " + stepNanos + " ns");
    }
  }

  /**
   * Returns a grid that covers a time range, with bounds at multiples of the step, so that it is
   * the same for slightly later ranges. It starts with an additional interval.
   */
  public static TimeGrid aligned(long startEpochNanos, long endEpochNanos, long stepNanos) {
    long start = startEpochNanos - startEpochNanos % stepNanos;
    long past = endEpochNanos % stepNanos;
    long end = past == 0 ? endEpochNanos : endEpochNanos + (stepNanos - past);
    return new TimeGrid(start > stepNanos ? start - stepNanos : start, end, stepNanos);
  }

  /** Returns a grid with a single interval. */
  public static TimeGrid single(long startEpochNanos, long endEpochNanos) {
    return new TimeGrid(startEpochNanos, endEpochNanos, endEpochNanos - startEpochNanos);
  }

  /** The number of intervals. */
  public int intervals() {
    return (int) ((endEpochNanos - startEpochNanos) / stepNanos);
  }

  double stepSeconds() {
    return stepNanos / 1e9;
  }

  /** Returns the index of an interval, or {@link #NONE}. */
  int intervalOf(long epochNanos) {
    return epochNanos > startEpochNanos && epochNanos <= endEpochNanos
        ? (int) ((epochNanos - startEpochNanos - 1) / stepNanos)
        : NONE;
  }

  /** The end of an interval in milliseconds since 1970. */
  long epochMillis(int interval) {
    return TimeUnit.NANOSECONDS.toMillis(startEpochNanos + (interval + 1) * stepNanos);
  }

  public boolean contains(long epochNanos) {
    return intervalOf(epochNanos) != NONE;
  }

  public TimeRange range() {
    return new TimeRange(startEpochNanos + 1, endEpochNanos);
  }

  /**
   * The time range of several intervals.
   *
   * @param from index of the first
   * @param to index after the last
   */
  public TimeRange range(int from, int to) {
    return new TimeRange(startEpochNanos + from * stepNanos + 1, startEpochNanos + to * stepNanos);
  }
}
