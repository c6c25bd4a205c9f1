package io.meshspan.query.series;

/** A histogram with a bucket for each power of two. */
final class QuantileHistogram {
  static final int BUCKETS = 65;

  private QuantileHistogram() {}

  /**
   * Returns the exponent of the smallest power of two that is not less than the value; 0 if there
   * is no bucket.
   */
  static int bucketOf(double value) {
    // There is no bucket for NaN and values below 2.
    return value >= 2 ? 64 - Long.numberOfLeadingZeros((long) value - 1) : 0;
  }

  static double upperBound(int bucket) {
    return Math.scalb(1.0, bucket);
  }

  /** Returns a quantile, interpolated between powers of two; 0 if the histogram is empty. */
  static double of(double quantile, double[] counts) {
    double all = 0;
    for (double each : counts) {
      all += each;
    }
    if (all == 0) {
      return 0;
    }
    double rank = Math.max(1, Math.ceil(quantile * all));
    double below = 0;
    int before = 0;
    for (int bucket = 0; bucket < counts.length; bucket++) {
      if (counts[bucket] == 0) {
        continue;
      }
      if (below + counts[bucket] == rank) {
        return upperBound(bucket);
      }
      if (below + counts[bucket] > rank) {
        int from = before == 0 ? bucket - 1 : before;
        double part = (rank - below) / counts[bucket];
        return Math.pow(2, from + (bucket - from) * part);
      }
      below += counts[bucket];
      before = bucket;
    }
    return upperBound(before);
  }
}
