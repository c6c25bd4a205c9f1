package io.meshspan.sdk.sampling;

import java.util.Locale;

/** Keeps a fixed ratio of traces. */
final class FixedProbabilityPolicy implements SamplingPolicy {
  private final RejectionThreshold threshold;

  FixedProbabilityPolicy(double probability) {
    this.threshold = RejectionThreshold.keeping(probability);
  }

  @Override
  public RejectionThreshold threshold(String operation) {
    return threshold;
  }

  @Override
  public String description() {
    return String.format(Locale.ROOT, "ratio %s", threshold.probability());
  }
}
