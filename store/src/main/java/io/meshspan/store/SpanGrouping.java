package io.meshspan.store;

/**
 * Which spans a store may sum up: those with the same series key and requested attributes that
 * start in the same step.
 *
 * @param originEpochNanos the start of the first step; no span of the query starts before it
 * @param stepNanos above zero
 * @param byDuration whether their durations must also have the same {@link SpanRollup#bucket}
 */
public record SpanGrouping(long originEpochNanos, long stepNanos, boolean byDuration) {
  /** Sums up spans of any time and duration. */
  public static final SpanGrouping WHOLE_RANGE = new SpanGrouping(0, Long.MAX_VALUE, false);

  /** Keeps apart what {@link SpanRollup}s do. */
  public static final SpanGrouping AS_ROLLUPS = new SpanGrouping(1, SpanRollup.MINUTE_NANOS, true);
}
