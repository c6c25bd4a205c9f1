package io.meshspan.sdk.sampling;

import io.opentelemetry.api.trace.TraceState;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes OpenTelemetry's entry {@code ot} of the trace state: the sampling threshold
 * ({@code th}) and an explicit random value ({@code rv}).
 *
 * <p>Source: OpenTelemetry specification, "TraceState Handling".
 */
public final class SamplingState {
  private static final String KEY = "ot";
  private static final int MAX_LENGTH = 256;
  private static final int RADIX = 16;
  private static final int RANDOM_FROM = 18;
  private static final int ID_DIGITS = 32;
  private static final Pattern RANDOMNESS = Pattern.compile("(?:^|;)rv:([0-9a-f]{14})(?:;|$)");
  private static final Pattern THRESHOLD = Pattern.compile("(?:^|;)th:([0-9a-f]{1,14})(?:;|$)");
  private static final Pattern ANY_RANDOMNESS = Pattern.compile("(?:^|;)rv:[^;]*");
  private static final Pattern ANY_THRESHOLD = Pattern.compile("(?:^|;)th:[^;]*");

  private SamplingState() {}

  /** The explicit random value, or the last 56 bits of the trace ID. */
  public static long randomness(TraceState state, String traceId) {
    if (!state.isEmpty()) {
      Matcher explicit = RANDOMNESS.matcher(entry(state));
      if (explicit.find()) {
        return Long.parseLong(explicit.group(1), RADIX);
      }
    }
    return Long.parseUnsignedLong(traceId, RANDOM_FROM, ID_DIGITS, RADIX);
  }

  /** Whether the state has a threshold that is lower than this one. */
  public static boolean isBelow(RejectionThreshold threshold, TraceState state) {
    Matcher known = THRESHOLD.matcher(entry(state));
    return known.find() && RejectionThreshold.parse(known.group(1)).value() < threshold.value();
  }

  /** Sets the threshold, and keeps all other entries. */
  public static TraceState with(RejectionThreshold threshold, TraceState state) {
    String others = ANY_THRESHOLD.matcher(entry(state)).replaceAll("").replaceFirst("^;", "");
    String entry = "th:" + threshold.hex() + (others.isEmpty() ? "" : ";" + others);
    return entry.length() > MAX_LENGTH
        ? state.toBuilder()
            .put(KEY, others)
            .build() // too long: removes the threshold, which would be wrong
        : state.toBuilder().put(KEY, entry).build();
  }

  /** Whether the state has an explicit random value. */
  static boolean hasRandomness(TraceState state) {
    return RANDOMNESS.matcher(entry(state)).find();
  }

  static TraceState withoutRandomness(TraceState state) {
    String others = ANY_RANDOMNESS.matcher(entry(state)).replaceAll("").replaceFirst("^;", "");
    return others.isEmpty()
        ? state.toBuilder().remove(KEY).build()
        : state.toBuilder().put(KEY, others).build();
  }

  private static String entry(TraceState state) {
    String entry = state.get(KEY);
    return entry == null ? "" : entry;
  }
}
