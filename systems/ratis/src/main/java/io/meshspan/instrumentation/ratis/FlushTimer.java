package io.meshspan.instrumentation.ratis;

import java.time.Duration;
import java.util.OptionalDouble;

/**
 * Measures a sample of the flushes of a server's log. Ratis announces the start of a flush, but not
 * its end, so the end is found by polling. Thread-safe.
 */
final class FlushTimer {
  /** The minimum time between two measured flushes, which limits the cost of polling. */
  private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(250).toNanos();

  private static final long NONE = -1;

  private long index = NONE;
  private long startNanos = System.nanoTime() - MIN_INTERVAL_NANOS;
  private OptionalDouble seconds = OptionalDouble.empty();

  /** Returns whether this flush is measured. */
  synchronized boolean start(long logIndex, long nowNanos) {
    if (isRunning() || nowNanos - startNanos < MIN_INTERVAL_NANOS) {
      return false;
    }
    index = logIndex;
    startNanos = nowNanos;
    return true;
  }

  synchronized boolean isRunning() {
    return index != NONE;
  }

  /** Ends the measurement if the entry is flushed, or cancels it if the entry was truncated. */
  synchronized void observe(long flushIndex, long nextIndex, long nowNanos) {
    if (isRunning() && flushIndex >= index) {
      seconds = OptionalDouble.of((nowNanos - startNanos) / 1e9);
      index = NONE;
    } else if (nextIndex <= index) {
      cancel();
    }
  }

  synchronized void cancel() {
    index = NONE;
  }

  /** Returns the latest measurement, once. */
  synchronized OptionalDouble take() {
    OptionalDouble taken = seconds;
    seconds = OptionalDouble.empty();
    return taken;
  }
}
