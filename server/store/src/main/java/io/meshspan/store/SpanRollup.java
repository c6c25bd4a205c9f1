package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import java.util.List;

/**
 * The aggregate of the spans with one service, name, kind and status that started in one minute. A
 * minute includes its end and not its start, like the intervals of TraceQL metrics.
 *
 * @param epochMinute see {@link #minuteOf}
 * @param spans the number of spans; positive
 * @param durationNanos the sum of their durations
 * @param durations a histogram: element b counts durations above 2^(b-1) and up to 2^b nanoseconds,
 *     element 0 those up to 1; trailing zeros are omitted
 */
public record SpanRollup(
    long epochMinute,
    String service,
    String name,
    SpanKind kind,
    Status.Code status,
    long spans,
    long durationNanos,
    List<Long> durations) {
  public static final long MINUTE_NANOS = 60_000_000_000L;

  public SpanRollup {
    requireNonNull(service, "service");
    requireNonNull(name, "name");
    requireNonNull(kind, "kind");
    requireNonNull(status, "status");
    durations = List.copyOf(durations);
  }

  /**
   * Returns the minute m that contains a start time. Minute m runs from {@code m * MINUTE_NANOS}
   * (exclusive) to {@code (m + 1) * MINUTE_NANOS} (inclusive).
   */
  public static long minuteOf(long startEpochNanos) {
    return Math.floorDiv(startEpochNanos - 1, MINUTE_NANOS);
  }

  /** The element of {@link #durations} that counts this duration. */
  public static int bucket(long durationNanos) {
    return durationNanos <= 1 ? 0 : 64 - Long.numberOfLeadingZeros(durationNanos - 1);
  }
}
