package io.meshspan.instrumentation.common.server;

/**
 * Chooses the probes of one log, that is, the entries that are traced. A probe is the first entry
 * of each period, by the timestamps in the entries. All replicas read the same timestamps, so they
 * choose the same probes. The local clock bounds the rate if timestamps are frozen or jump.
 *
 * <p>Not synchronized. A race may add or lose a probe.
 */
public final class ProbeSchedule {
  private static final long MILLISECOND = 1_000_000;

  /** A timestamp that is this much older than the last probe's comes from another clock. */
  private static final long CLOCK_CHANGE_MILLIS = 60_000;

  private final long phaseMillis;
  private long nextMillis = Long.MIN_VALUE;
  private long lastMillis;
  private long earliestNanos;
  private long latestNanos;

  /**
   * Creates a schedule whose first entry is a probe.
   *
   * @param phaseMillis shifts the periods, so that many logs do not probe at once
   */
  public ProbeSchedule(long phaseMillis) {
    this.phaseMillis = phaseMillis;
  }

  /** Returns true if an entry may be a probe. Has no side effects, and is cheap. */
  public boolean isDue(long timestampMillis, long nowNanos) {
    return timestampMillis >= nextMillis
        || timestampMillis < lastMillis - CLOCK_CHANGE_MILLIS
        || nowNanos - latestNanos > 0;
  }

  /**
   * Returns true if an entry is a probe. An entry that is due starts the next period.
   *
   * @param periodMillis replicas whose periods differ by a power of two still share probes
   */
  public boolean take(long timestampMillis, long nowNanos, long periodMillis) {
    if (!isDue(timestampMillis, nowNanos)) {
      return false;
    }
    boolean isTooEarly = nextMillis != Long.MIN_VALUE && nowNanos - earliestNanos < 0;
    lastMillis = timestampMillis;
    long untilNext = periodMillis - Math.floorMod(timestampMillis + phaseMillis, periodMillis);
    nextMillis = timestampMillis + untilNext;
    if (!isTooEarly) {
      // The next period begins early if this probe was late, or the period has changed.
      earliestNanos = nowNanos + Math.max(untilNext / 2, periodMillis / 16) * MILLISECOND;
      latestNanos = nowNanos + 3 * periodMillis * MILLISECOND;
    }
    return !isTooEarly;
  }
}
