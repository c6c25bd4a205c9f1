package io.meshspan.diagnosis.changepoint;

/** Compares two shares. */
public final class Binomial {
  private Binomial() {}

  /** The log-likelihood ratio of two samples having their own shares, against one for both. */
  public static double evidence(double share, double size, double otherShare, double otherSize) {
    double pooled = (size * share + otherSize * otherShare) / (size + otherSize);
    return size * divergence(share, pooled) + otherSize * divergence(otherShare, pooled);
  }

  /** The Kullback-Leibler divergence of two Bernoulli distributions. */
  private static double divergence(double share, double from) {
    return (share > 0 ? share * Math.log(share / from) : 0)
        + (share < 1 ? (1 - share) * Math.log((1 - share) / (1 - from)) : 0);
  }
}
