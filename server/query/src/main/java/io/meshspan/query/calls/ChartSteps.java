package io.meshspan.query.calls;

import io.meshspan.store.TimeRange;

/**
 * The points in time of a chart. Each covers a window before it.
 *
 * @param startEpochNanos the first point
 * @param endEpochNanos the end of the chart; the last point is less than a step before it
 * @param stepNanos above zero
 * @param windowNanos length of the windows, above zero. They exclude their start and include their
 *     end
 */
public record ChartSteps(
    long startEpochNanos, long endEpochNanos, long stepNanos, long windowNanos) {
  public ChartSteps {
    if (endEpochNanos < startEpochNanos || stepNanos < 1 || windowNanos < 1) {
      throw new IllegalArgumentException("the end is before the start, or the step or window is 0");
    }
  }

  public long count() {
    return (endEpochNanos - startEpochNanos) / stepNanos + 1;
  }

  public long at(int index) {
    return startEpochNanos + index * stepNanos;
  }

  /** The time range that all windows cover. */
  TimeRange range() {
    return new TimeRange(Math.max(0, startEpochNanos - windowNanos + 1), endEpochNanos);
  }
}
