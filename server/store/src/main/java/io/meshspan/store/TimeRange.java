package io.meshspan.store;

/** A range in nanoseconds since 1970; both ends are inclusive. */
public record TimeRange(long startEpochNanos, long endEpochNanos) {
  public static final TimeRange ALWAYS = new TimeRange(0, Long.MAX_VALUE);

  public TimeRange {
    if (endEpochNanos < startEpochNanos) {
      throw new IllegalArgumentException(
          "the end " + endEpochNanos + " is before the start " + startEpochNanos);
    }
  }

  public boolean contains(long epochNanos) {
    return epochNanos >= startEpochNanos && epochNanos <= endEpochNanos;
  }

  public boolean overlaps(TimeRange other) {
    return startEpochNanos <= other.endEpochNanos && other.startEpochNanos <= endEpochNanos;
  }

  /** Moves the start back by {@code nanos}, clamped to 0. */
  public TimeRange startingEarlier(long nanos) {
    return new TimeRange(Math.max(0, startEpochNanos - nanos), endEpochNanos);
  }

  /** Extends both ends by {@code nanos}, clamped to 0 and {@link Long#MAX_VALUE}. */
  public TimeRange widenedBy(long nanos) {
    long start = Math.max(0, startEpochNanos - nanos);
    boolean isLast = endEpochNanos > Long.MAX_VALUE - nanos;
    return new TimeRange(start, isLast ? Long.MAX_VALUE : endEpochNanos + nanos);
  }
}
