package io.meshspan.query.services;

import io.meshspan.store.model.TraceId;
import java.util.Comparator;

/**
 * One span's contribution to {@link Figures}.
 *
 * @param weight its adjusted count: the number of spans that it represents
 */
record Measurement(
    long startEpochNanos, long durationNanos, boolean failed, TraceId trace, double weight) {
  static final Comparator<Measurement> BY_DURATION =
      (one, other) -> Long.compare(one.durationNanos, other.durationNanos);

  Measurement times(double factor) {
    return new Measurement(startEpochNanos, durationNanos, failed, trace, weight * factor);
  }
}
