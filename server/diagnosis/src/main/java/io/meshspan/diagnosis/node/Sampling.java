package io.meshspan.diagnosis.node;

import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.store.model.SamplingThreshold.RANGE;

import io.meshspan.store.model.SamplingThreshold;
import io.meshspan.store.model.TraceId;

/** What a node's sampler keeps, by the thresholds in its spans: {@code ot=th:c} keeps a quarter. */
public final class Sampling {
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
      lastThreshold = SamplingThreshold.of(traceState);
      lastState = traceState;
    }
    if (lastThreshold >= threshold || now - seenAt > EXPIRY) {
      threshold = lastThreshold;
      seenAt = now;
    }
  }

  /** How many requests the node's latest span stands for. */
  public float lastWeight() {
    return (float) SamplingThreshold.adjustedCount(lastThreshold);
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
