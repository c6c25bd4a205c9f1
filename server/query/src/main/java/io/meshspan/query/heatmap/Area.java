package io.meshspan.query.heatmap;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import java.util.ArrayList;
import java.util.List;

/**
 * A rectangle of the heatmap: the starts and the durations of spans. All limits are inclusive.
 *
 * @param isFailedOnly whether only the failed spans in the rectangle belong to the area
 */
public record Area(TimeRange starts, long minNanos, long maxNanos, boolean isFailedOnly) {
  /** Does not test the start, which narrows the range of a query instead. */
  SpanPredicate inside() {
    SpanPredicate durations = SpanPredicate.OnDuration.between(minNanos, maxNanos);
    return isFailedOnly ? durations.and(SpanPredicate.failure()) : durations;
  }

  SpanPredicate outside() {
    List<SpanPredicate> sides = new ArrayList<>();
    if (starts.startEpochNanos() > 0) {
      sides.add(new SpanPredicate.OnStart(new TimeRange(0, starts.startEpochNanos() - 1)));
    }
    if (starts.endEpochNanos() < Long.MAX_VALUE) {
      sides.add(
          new SpanPredicate.OnStart(new TimeRange(starts.endEpochNanos() + 1, Long.MAX_VALUE)));
    }
    if (minNanos > 0) {
      sides.add(SpanPredicate.OnDuration.between(0, minNanos - 1));
    }
    if (maxNanos < Long.MAX_VALUE) {
      sides.add(SpanPredicate.OnDuration.between(maxNanos + 1, Long.MAX_VALUE));
    }
    if (isFailedOnly) {
      sides.add(new SpanPredicate.Not(SpanPredicate.failure()));
    }
    return new SpanPredicate.Any(sides);
  }
}
