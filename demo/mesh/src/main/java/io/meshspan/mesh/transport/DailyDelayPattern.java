package io.meshspan.mesh.transport;

import java.time.Duration;
import java.util.SplittableRandom;

/**
 * The delay of a link with quiet and busy hours, which repeats every day except for noise. A pure
 * function of time, so both ends and all runs have the same delay.
 *
 * @param quiet delay at the quietest hour
 * @param busy delay at the busiest hour, not less than quiet
 * @param day length of a day
 * @param lateShare by how much the busy hour is later than on other links, as a share of the day
 * @param seed of the noise, which is up to 10 % of the delay
 */
record DailyDelayPattern(Duration quiet, Duration busy, Duration day, double lateShare, long seed)
    implements LinkDelay {
  private static final double NOISE = 0.1;
  private static final long NOISE_LASTS_MILLIS = 200;

  DailyDelayPattern {
    if (quiet.isNegative() || busy.compareTo(quiet) < 0 || day.toMillis() < 1) {
      throw new IllegalArgumentException(
          "invalid delays: " + quiet + " to " + busy + " in a day of " + day);
    }
  }

  @Override
  public Duration at(long epochMillis) {
    double time = (double) (epochMillis % day.toMillis()) / day.toMillis() - lateShare;
    double wave = (1 - Math.cos(2 * Math.PI * time)) / 2;
    double traffic = wave * wave; // quiet hours last longer than busy ones
    double nanos = quiet.toNanos() + traffic * busy.minus(quiet).toNanos();
    return Duration.ofNanos(Math.round(nanos * (1 + NOISE * noise(epochMillis))));
  }

  private double noise(long epochMillis) {
    long moment = epochMillis / NOISE_LASTS_MILLIS;
    return new SplittableRandom(seed * 1_000_003 + moment).nextDouble(-1, 1);
  }
}
