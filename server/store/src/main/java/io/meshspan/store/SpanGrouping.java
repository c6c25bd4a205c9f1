package io.meshspan.store;

/**
 * Which spans a store may sum up: those with the same requested attributes that start in the same
 * step.
 *
 * @param originEpochNanos the start of the first step; no span of the query starts before it
 * @param stepNanos above zero
 * @param bySeries whether they must also have the same {@link SeriesKey}
 * @param byDuration whether their durations must also have the same {@link SpanRollup#bucket}
 */
public record SpanGrouping(
    long originEpochNanos, long stepNanos, boolean bySeries, boolean byDuration) {
  /** Sums up the spans of a series, of any time and duration. */
  public static final SpanGrouping WHOLE_RANGE = new SpanGrouping(0, Long.MAX_VALUE, true, false);

  /** Keeps apart what {@link SpanRollup}s do. */
  public static final SpanGrouping AS_ROLLUPS =
      new SpanGrouping(1, SpanRollup.MINUTE_NANOS, true, true);
}
