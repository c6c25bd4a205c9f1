package io.meshspan.sdk.tail;

import java.util.HashMap;
import java.util.Map;

/**
 * Detects slow operations: those above the p99 of the operation's recent durations, once there are
 * a few hundred. Tracks {@value #MAX_OPERATIONS} operations. Thread-safe.
 */
final class SlowOperations {
  private static final int MAX_OPERATIONS = 500;
  private static final double SHARE = 0.01;

  private final Map<String, RunningQuantile> byOperation = new HashMap<>();

  /** Adds a duration; returns whether it is unusually long for the operation. */
  synchronized boolean isSlow(String operation, long nanos) {
    RunningQuantile durations = byOperation.get(operation);
    if (durations == null) {
      if (byOperation.size() >= MAX_OPERATIONS) {
        return false;
      }
      durations = new RunningQuantile(SHARE);
      byOperation.put(operation, durations);
    }
    return durations.isAbove(nanos);
  }
}
