package io.meshspan.sdk.engine;

import io.opentelemetry.sdk.common.Clock;
import java.util.concurrent.TimeUnit;

/**
 * Converts {@code System.nanoTime()} to epoch nanoseconds for new traces. The wall clock is read
 * again after a few milliseconds, within which the drift between both clocks is negligible.
 * Thread-safe.
 */
final class AnchoredClock {
  private static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long MAX_ERROR_NANOS = 10_000;

  private volatile Anchor anchor = read();

  /** The anchor for a trace whose first span starts at this tick. */
  Anchor at(long tick) {
    Anchor current = anchor;
    if (Math.abs(tick - current.tick) > MAX_AGE_NANOS) {
      current = read();
      anchor = current;
    }
    return current;
  }

  /** Tries again after a pause between the readings, which would shift a trace by its length. */
  private static Anchor read() {
    for (int attempt = 1; ; attempt++) {
      long tick = System.nanoTime();
      long offset = Clock.getDefault().now() - tick;
      if (System.nanoTime() - tick < MAX_ERROR_NANOS || attempt == 3) {
        return new Anchor(tick, offset);
      }
    }
  }

  /** A simultaneous reading of both clocks. */
  record Anchor(long tick, long offset) {
    long now() {
      return epochNanos(System.nanoTime());
    }

    long epochNanos(long otherTick) {
      return offset + otherTick;
    }
  }
}
