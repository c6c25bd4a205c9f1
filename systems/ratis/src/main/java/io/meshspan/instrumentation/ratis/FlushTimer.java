package io.meshspan.instrumentation.ratis;

import java.time.Duration;
import java.util.OptionalDouble;

/**
 * Measures a sample of the flushes of a server's log. Ratis announces the start of a flush, but not
 * its end, so that is polled. Thread-safe.
 */
final class FlushTimer {
  /** Limits the polling. */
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

  /** Reports the state of the log. A truncated entry is not measured. */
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
