package io.meshspan.diagnosis.node;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.store.TraceId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a node's sampler keeps, by the thresholds in its spans: {@code ot=th:c} keeps a quarter. */
public final class Sampling {
  private static final int DIGITS = 14;
  private static final long RANGE = 1L << (4 * DIGITS);
  private static final Pattern THRESHOLD =
      Pattern.compile("(?:^|,)\\s*ot=(?:[^,]*;)?th:([0-9a-f]{1,14})");

  /** A threshold that is not seen for this long is no longer in force. */
  private static final long EXPIRY = 60 * SECOND;

  /** The highest recent one: a tail sampler keeps unusual traces with a lower one. */
  private long threshold;

  private long seenAt;
  private long thresholdOfBaseline;
  private String lastState = "";
  private long lastThreshold;

  /** Takes the trace state of a span. */
  void add(String traceState, long now) {
    if (!traceState.equals(lastState)) {
      Matcher digits = THRESHOLD.matcher(traceState);
      lastThreshold =
          digits.find()
              ? Long.parseLong(digits.group(1), 16) << (4 * (DIGITS - digits.group(1).length()))
              : 0;
      lastState = traceState;
    }
    if (lastThreshold >= threshold || now - seenAt > EXPIRY) {
      threshold = lastThreshold;
      seenAt = now;
    }
  }

  /** How many requests the node's latest span stands for. */
  public float lastWeight() {
    return lastThreshold == 0 ? 1 : (float) RANGE / (RANGE - lastThreshold);
  }

  public boolean keepsAll() {
    return threshold == 0;
  }

  public boolean keeps(TraceId trace) {
    return (trace.low() & (RANGE - 1)) >= threshold;
  }

  /** Whether it keeps at most half as much as when this last returned true. */
  boolean takeDecrease() {
    boolean isLess = RANGE - threshold <= (RANGE - thresholdOfBaseline) / 2;
    thresholdOfBaseline = isLess ? threshold : Math.min(threshold, thresholdOfBaseline);
    return isLess;
  }
}
