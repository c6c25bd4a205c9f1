package io.meshspan.sdk.sampling;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks whether counts match probabilities of independent decisions. The bounds hold for any size:
 * with new seeds, a correct sampler would fail one in 10^9 tests.
 */
public final class ProbabilityBounds {
  private static final double FALSE_ALARMS = 1e-9;
  private static final double MOST_SURPRISE = Math.log(2 / FALSE_ALARMS);

  private ProbabilityBounds() {}

  /** The number of kept items with this probability each (Chernoff's bound). */
  public static void assertKept(long kept, long of, double probability) {
    double share = (double) kept / of;
    double surprise =
        of
            * (divergence(share, probability) // Kullback–Leibler divergence
                + divergence(1 - share, 1 - probability));
    assertThat(surprise)
        .as("%d of %d kept, with a probability of %s each", kept, of, probability)
        .isLessThanOrEqualTo(MOST_SURPRISE);
  }

  private static double divergence(double share, double probability) {
    return share == 0 ? 0 : share * Math.log(share / probability);
  }

  /**
   * The deviation of a sum with this total variance and maximum step (Freedman's bound; steps may
   * depend on earlier ones).
   */
  static void assertOff(double by, double variance, double largestStep) {
    double surprise = by * by / (2 * (variance + largestStep * Math.abs(by) / 3));
    assertThat(surprise)
        .as("off by %s with a variance of %s", by, variance)
        .isLessThanOrEqualTo(MOST_SURPRISE);
  }
}
