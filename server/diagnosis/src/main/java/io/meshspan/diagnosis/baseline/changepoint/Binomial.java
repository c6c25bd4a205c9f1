package io.meshspan.diagnosis.baseline.changepoint;

/** The likelihood-ratio test for two binomial proportions. */
public final class Binomial {
  private Binomial() {}

  /**
   * Returns the log-likelihood ratio of two samples having different proportions, against the same
   * one.
   */
  public static double evidence(double share, double size, double otherShare, double otherSize) {
    double pooled = (size * share + otherSize * otherShare) / (size + otherSize);
    return size * divergence(share, pooled) + otherSize * divergence(otherShare, pooled);
  }

  /** Returns the lower end of Wilson's score interval, at 1.5 standard errors. */
  static double lowerBound(double share, double size) {
    double z = 1.5;
    return (share * size + z * z / 2 - z * Math.sqrt(size * share * (1 - share) + z * z / 4))
        / (size + z * z);
  }

  /** The Kullback-Leibler divergence of two Bernoulli distributions. */
  static double divergence(double share, double from) {
    return (share > 0 ? share * Math.log(share / from) : 0)
        + (share < 1 ? (1 - share) * Math.log((1 - share) / (1 - from)) : 0);
  }
}
