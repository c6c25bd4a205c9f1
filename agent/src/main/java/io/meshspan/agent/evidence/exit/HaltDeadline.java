package io.meshspan.agent.evidence.exit;

/**
 * The time that {@code Runtime.halt} leaves for its report. A server halts so that corrupt state is
 * neither written nor served, and all its threads run on during that time. Times are readings of
 * {@link System#nanoTime()}. Thread-safe and lock-free.
 */
final class HaltDeadline {
  static final String SETTING = "meshspan.evidence.halt.wait";

  /** Other threads may get 20 ms. The rest is for waking the halting thread on a busy machine. */
  private static final int DEFAULT_MILLIS = 12;

  /** Less than an exit waits. */
  private static final int MAX_MILLIS = 1_500;

  private final long waitNanos;
  private volatile long haltedAt;
  private volatile boolean isStarted;

  /** Takes the value of the setting. The SDK warns of an invalid one when it starts. */
  HaltDeadline(String millis) {
    boolean isValid =
        !millis.isEmpty() && millis.matches("\\d{1,4}") && Integer.parseInt(millis) <= MAX_MILLIS;
    waitNanos = 1_000_000L * (isValid ? Integer.parseInt(millis) : DEFAULT_MILLIS);
  }

  /** Whether a halt waits at all. */
  boolean isWaiting() {
    return waitNanos > 0;
  }

  /** A later halt does not extend the time. */
  void start(long now) {
    if (!isStarted) {
      haltedAt = now;
      isStarted = true;
    }
  }

  /** The given deadline, or that of a halt if it is earlier. */
  long limit(long deadline) {
    return isStarted && haltedAt + waitNanos - deadline < 0 ? haltedAt + waitNanos : deadline;
  }

  boolean leavesTime(long nanos) {
    long then = System.nanoTime() + nanos;
    return limit(then) == then;
  }

  /** Whether a deadline is ahead, and two thirds of a halt's time are left to encode and write. */
  boolean mayFilterUntil(long deadline) {
    return deadline - System.nanoTime() > 0 && leavesTime(waitNanos * 2 / 3);
  }
}
