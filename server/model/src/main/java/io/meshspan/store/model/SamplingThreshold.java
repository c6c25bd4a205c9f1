package io.meshspan.store.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** OpenTelemetry's sampling threshold in a trace state: {@code ot=th:c} keeps a quarter. */
public final class SamplingThreshold {
  private static final int DIGITS = 14;

  /** Thresholds, and the randomness of traces, are below this. */
  public static final long RANGE = 1L << (4 * DIGITS);

  private static final Pattern THRESHOLD =
      Pattern.compile("(?:^|,)\\s*ot=(?:[^,]*;)?th:([0-9a-f]{1,14})(?![0-9a-f])");

  private SamplingThreshold() {}

  /** Returns 0, which keeps all traces, if there is none. */
  public static long of(String traceState) {
    if (traceState.isEmpty()) {
      return 0;
    }
    Matcher digits = THRESHOLD.matcher(traceState);
    return digits.find()
        ? Long.parseLong(digits.group(1), 16) << (4 * (DIGITS - digits.group(1).length()))
        : 0;
  }

  /** How many traces a kept one stands for. */
  public static double adjustedCount(long threshold) {
    return (double) RANGE / (double) (RANGE - threshold);
  }
}
