package io.meshspan.backend.diagnosis.rules;

import java.util.Locale;

/** Durations in nanoseconds. */
final class Times {
  static final long MILLI = 1_000_000;
  static final long SECOND = 1_000 * MILLI;

  /** Before any span; far enough from the minimum to subtract from. */
  static final long NEVER = 0;

  private Times() {}

  /** For example {@code 267 ms}. */
  static String text(long nanos) {
    if (nanos < MILLI) {
      return "less than 1 ms";
    }
    if (nanos < SECOND) {
      return nanos / MILLI + " ms";
    }
    if (nanos < 10 * SECOND) {
      return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
    return nanos < 120 * SECOND ? nanos / SECOND + " s" : nanos / (60 * SECOND) + " min";
  }
}
