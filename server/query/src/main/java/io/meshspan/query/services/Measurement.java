package io.meshspan.query.services;

import io.meshspan.store.model.TraceId;

/**
 * One span's contribution to {@link Figures}.
 *
 * @param weight its adjusted count: the number of spans that it represents
 */
record Measurement(
    long startEpochNanos, long durationNanos, boolean failed, TraceId trace, double weight) {
  Measurement times(double factor) {
    return new Measurement(startEpochNanos, durationNanos, failed, trace, weight * factor);
  }
}
