package io.meshspan.query.services;

import io.meshspan.store.model.TraceId;

/**
 * What one span adds to {@link Figures}.
 *
 * @param weight how many spans it stands for
 */
record Measurement(
    long startEpochNanos, long durationNanos, boolean failed, TraceId trace, double weight) {
  Measurement times(double factor) {
    return new Measurement(startEpochNanos, durationNanos, failed, trace, weight * factor);
  }
}
