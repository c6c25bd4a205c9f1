package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

/** Gives a slow cluster longer timeouts, and longer pauses between readings. In nanoseconds. */
final class Pace {
  static final long PERIOD = 5 * SECOND;

  /** Short, since a call to a dead broker fails only by its timeout. */
  private static final long MIN_TIMEOUT = 3 * SECOND;

  private static final long MAX_TIMEOUT = 30 * SECOND;
  private static final long MAX_PAUSE = 40 * SECOND;

  private long timeout = MIN_TIMEOUT;
  private long busy;
  private boolean hasTimedOut;

  long timeout() {
    return timeout;
  }

  void answered(long duration) {
    busy += duration;
    timeout = Math.min(MAX_TIMEOUT, Math.max(timeout, 3 * duration));
  }

  void timedOut() {
    hasTimedOut = true;
  }

  /**
   * Ends a reading, and returns the pause before the next: at least twice the time that its answers
   * took.
   *
   * @param hasSilentBroker whether a broker that does not answer explains the timeouts
   */
  long pauseAfter(long duration, boolean hasSilentBroker) {
    boolean isOverloaded = hasTimedOut && !hasSilentBroker;
    long pause =
        Math.max(PERIOD - duration, isOverloaded ? Math.max(duration, 2 * busy) : 2 * busy);
    timeout =
        isOverloaded ? Math.min(MAX_TIMEOUT, 2 * timeout) : Math.max(MIN_TIMEOUT, timeout / 10 * 9);
    busy = 0;
    hasTimedOut = false;
    return Math.min(MAX_PAUSE, pause);
  }
}
