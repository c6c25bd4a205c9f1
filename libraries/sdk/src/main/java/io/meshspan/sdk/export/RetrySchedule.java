package io.meshspan.sdk.export;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Schedules retries: exponential backoff with jitter, and at least the delay that the backend
 * requested. Modified by the exporter's thread only.
 */
final class RetrySchedule {
  private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
  // Limits the delay that a backend can request.
  private static final Duration MAX_DELAY = Duration.ofMinutes(5);

  private static final int MAX_UNCLEAR = 5;

  private volatile long notBefore = System.nanoTime();
  private volatile boolean isRequested;
  private long pause;
  private int unclear;

  /** The earliest time of the next attempt, as {@link System#nanoTime}. */
  long notBefore() {
    return notBefore;
  }

  boolean isPaused() {
    return System.nanoTime() - notBefore < 0;
  }

  /** Whether the backend requested the current pause. */
  boolean isThrottled() {
    return isRequested && isPaused();
  }

  /** Ends the backoff after a success. */
  void reset() {
    unclear = 0;
    pause = 0;
    isRequested = false;
    notBefore = System.nanoTime();
  }

  /** Schedules a retry, after at least the requested delay; zero if there is none. */
  void failed(Duration requested) {
    pause = Math.min(MAX_PAUSE_NANOS, Math.max(MIN_PAUSE_NANOS, 2 * pause));
    long delay = (requested.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : requested).toNanos();
    isRequested = delay > 0;
    // Jitter keeps processes from retrying at the same time.
    long jitter = ThreadLocalRandom.current().nextLong(pause / 2 + 1);
    notBefore = System.nanoTime() + Math.max(pause / 2, delay) + jitter;
  }

  /**
   * Counts a failure without a clear reason. Returns whether to send other batches first: after
   * several failures of one batch, and then after each failure until the backend accepts a batch.
   */
  boolean shouldDefer() {
    return ++unclear >= MAX_UNCLEAR;
  }

  /**
   * Schedules the next batch; returns whether it may be sent immediately, as the first deferral.
   */
  boolean defer(Duration requested) {
    failed(requested);
    boolean isFirst = unclear == MAX_UNCLEAR && !isRequested;
    if (isFirst) {
      notBefore = System.nanoTime();
    }
    return isFirst;
  }
}
