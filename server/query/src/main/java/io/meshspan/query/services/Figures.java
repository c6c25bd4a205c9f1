package io.meshspan.query.services;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.TraceId;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rate, errors and duration of requests or calls. Counts are adjusted for sampling. Quantiles use
 * the nearest-rank method.
 *
 * @param rate per second
 * @param p50Nanos 0 without spans, like {@code p95Nanos}
 * @param slowTrace the trace of the span at the 95th percentile
 * @param failedTrace the trace of the newest failed span
 */
public record Figures(
    @Json.Rounded double count,
    double rate,
    @Json.Rounded double errors,
    long p50Nanos,
    long p95Nanos,
    Optional<TraceId> slowTrace,
    Optional<TraceId> failedTrace) {

  /** Tolerates floating-point error when a sum of weights is compared with a rank. */
  private static final double ROUNDING = 1 - 1e-9;

  static Figures of(Stream<Measurement> measurements, TimeRange range, double scale) {
    Measurement[] sorted = measurements.toArray(Measurement[]::new);
    if (sorted.length == 0) {
      return new Figures(0, 0, 0, 0, 0, Optional.empty(), Optional.empty());
    }
    Arrays.sort(sorted, Measurement.BY_DURATION);
    double count = 0;
    double errors = 0;
    Measurement failed = null;
    for (Measurement each : sorted) {
      count += each.weight();
      if (each.failed()) {
        errors += each.weight();
        failed =
            failed == null || each.startEpochNanos() > failed.startEpochNanos() ? each : failed;
      }
    }
    double seconds = (double) Math.max(1, range.endEpochNanos() - range.startEpochNanos()) / 1e9;
    Measurement slow = atRank(sorted, 0.95 * count);
    return new Figures(
        count * scale,
        count * scale / seconds,
        errors * scale,
        atRank(sorted, 0.5 * count).durationNanos(),
        slow.durationNanos(),
        Optional.of(slow.trace()),
        Optional.ofNullable(failed).map(Measurement::trace));
  }

  private static Measurement atRank(Measurement[] sorted, double rank) {
    int index = 0;
    double below = sorted[0].weight();
    while (below < rank * ROUNDING && index < sorted.length - 1) {
      below += sorted[++index].weight();
    }
    return sorted[index];
  }

  /** From 0 to 1; 0 without spans. */
  @JsonProperty
  public double errorShare() {
    return count == 0 ? 0 : errors / count;
  }
}
