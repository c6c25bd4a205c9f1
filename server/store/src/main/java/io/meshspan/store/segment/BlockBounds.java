package io.meshspan.store.segment;

import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;

/**
 * The bounds of a block's spans, to skip blocks without reading them.
 *
 * @param leastStart in nanoseconds since 1970
 * @param mostStart in nanoseconds since 1970
 * @param mostDuration in nanoseconds
 * @param lastTraceStart the start of the last trace, by which blocks are sorted
 */
record BlockBounds(
    long leastStart, long mostStart, long mostDuration, long lastTraceStart, boolean hasLinks) {
  static final BlockBounds NONE = new BlockBounds(Long.MAX_VALUE, 0, 0, 0, false);

  BlockBounds with(Span span) {
    return new BlockBounds(
        Math.min(leastStart, span.startEpochNanos()),
        Math.max(mostStart, span.startEpochNanos()),
        Math.max(mostDuration, span.durationNanos()),
        lastTraceStart,
        hasLinks || !span.links().isEmpty());
  }

  boolean overlap(TimeRange range) {
    return mostStart >= range.startEpochNanos() && leastStart <= range.endEpochNanos();
  }

  boolean isWithin(TimeRange range) {
    return range.contains(leastStart) && range.contains(mostStart);
  }

  BlockBounds endingWith(long traceStart) {
    return new BlockBounds(leastStart, mostStart, mostDuration, traceStart, hasLinks);
  }
}
