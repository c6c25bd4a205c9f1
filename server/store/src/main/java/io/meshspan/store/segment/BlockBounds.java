package io.meshspan.store.segment;

import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;

/**
 * The min-max statistics of a block, which let a scan skip it without reading it.
 *
 * @param minStart in nanoseconds since 1970
 * @param maxStart in nanoseconds since 1970
 * @param maxDuration in nanoseconds
 * @param lastTraceStart the start of the last trace, by which blocks are sorted
 */
record BlockBounds(
    long minStart, long maxStart, long maxDuration, long lastTraceStart, boolean hasLinks) {
  static final BlockBounds NONE = new BlockBounds(Long.MAX_VALUE, 0, 0, 0, false);

  BlockBounds with(Span span) {
    return new BlockBounds(
        Math.min(minStart, span.startEpochNanos()),
        Math.max(maxStart, span.startEpochNanos()),
        Math.max(maxDuration, span.durationNanos()),
        lastTraceStart,
        hasLinks || !span.links().isEmpty());
  }

  boolean overlaps(TimeRange range) {
    return maxStart >= range.startEpochNanos() && minStart <= range.endEpochNanos();
  }

  boolean isWithin(TimeRange range) {
    return range.contains(minStart) && range.contains(maxStart);
  }

  BlockBounds endingWith(long traceStart) {
    return new BlockBounds(minStart, maxStart, maxDuration, traceStart, hasLinks);
  }
}
