package io.meshspan.sdk.sampling;

/**
 * An exponentially decaying event rate: each event has the weight exp(-age/τ), and the sum is
 * divided by τ. Thread-safe.
 */
final class DecayingRate {
  private static final double NANOS_PER_SECOND = 1e9;

  private final double nanosToFade;
  private double weight;
  private long at;

  /** Starts at zero. All times are in nanoseconds. */
  DecayingRate(double secondsToFade, long now) {
    this.nanosToFade = secondsToFade * NANOS_PER_SECOND;
    this.at = now;
  }

  synchronized void add(long now) {
    weight = weightAt(now) + 1;
    at = Math.max(at, now);
  }

  /** The number of events per second. */
  synchronized double perSecond(long now) {
    return weightAt(now) / nanosToFade * NANOS_PER_SECOND;
  }

  /** A delayed thread may pass an earlier time than that of the last event, which is then used. */
  private double weightAt(long now) {
    long age = now - at;
    return age <= 0 ? weight : weight * Math.exp(-age / nanosToFade);
  }
}
