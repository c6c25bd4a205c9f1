package io.meshspan.diagnosis.support;

import java.util.Locale;

/** Durations in nanoseconds. */
public final class Times {
  public static final long MILLI = 1_000_000;
  public static final long SECOND = 1_000 * MILLI;
  public static final long MINUTE = 60 * SECOND;
  public static final long HOUR = 60 * MINUTE;
  public static final long DAY = 24 * HOUR;

  /** A time before any span. Unlike {@code Long.MIN_VALUE}, it is safe in subtractions. */
  public static final long NEVER = 0;

  private Times() {}

  /** Clamps a span's time to a range in which sums and differences do not overflow. */
  public static long bounded(long epochNanos) {
    return Math.max(0, Math.min(epochNanos, Long.MAX_VALUE / 2));
  }

  /** For example {@code 267 ms}. */
  public static String text(long nanos) {
    if (nanos < MILLI) {
      return "less than 1 ms";
    }
    if (nanos < SECOND) {
      return nanos / MILLI + " ms";
    }
    if (nanos < 10 * SECOND) {
      return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
    if (nanos >= 10 * HOUR) {
      return nanos < 3 * DAY ? nanos / HOUR + " h" : nanos / DAY + " days";
    }
    return nanos < 120 * SECOND ? nanos / SECOND + " s" : nanos / MINUTE + " min";
  }
}
