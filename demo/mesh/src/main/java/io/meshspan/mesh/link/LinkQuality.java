package io.meshspan.mesh.link;

import java.util.Locale;

/**
 * The measured quality of a link.
 *
 * @param rttMillis smoothed round-trip time in milliseconds
 * @param jitterMillis smoothed deviation from it in milliseconds
 * @param loss share of unanswered probes, 0 to 1
 */
public record LinkQuality(double rttMillis, double jitterMillis, double loss) {
  /** Links with more loss are not used: they carry at most one frame in three. */
  static final double UNUSABLE_LOSS = 0.65;

  public LinkQuality {
    if (!(rttMillis >= 0) || !(jitterMillis >= 0) || !(loss >= 0 && loss <= 1)) {
      throw new IllegalArgumentException(
          "invalid link quality: rtt " + rttMillis + ", jitter " + jitterMillis + ", loss " + loss);
    }
  }

  public boolean isUsable() {
    return loss <= UNUSABLE_LOSS;
  }

  /**
   * The expected number of transmissions until one succeeds (ETX; De Couto et al., MobiCom 2003).
   * The loss includes both directions, since a probe and its reply have to arrive.
   */
  public double expectedTransmissions() {
    return 1 / Math.max(1e-3, 1 - loss);
  }

  /** For example {@code 4.2 ms ±0.3, 0 % lost}. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%.1f ms ±%.1f, %.0f %% lost", rttMillis, jitterMillis, 100 * loss);
  }
}
