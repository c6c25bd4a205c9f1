package io.meshspan.backend.metrics;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The limits of a store.
 *
 * @param spans empty if unlimited
 * @param bytes on disk, or on the heap (estimated)
 * @param age after which spans are dropped; empty if unlimited
 */
public record StoreLimitMetrics(OptionalLong spans, long bytes, Optional<Duration> age) {
  public StoreLimitMetrics {
    requireNonNull(spans, "spans");
    requireNonNull(age, "age");
  }
}
