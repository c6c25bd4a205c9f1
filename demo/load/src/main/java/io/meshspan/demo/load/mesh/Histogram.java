package io.meshspan.demo.load.mesh;

/** A histogram of durations with a precision of 4 % and a fixed size of 16 KB. Not thread-safe. */
public final class Histogram {
  private static final int BUCKETS_PER_POWER_OF_TWO = 32;
  private static final int BITS = Integer.numberOfTrailingZeros(BUCKETS_PER_POWER_OF_TWO);

  private final long[] counts = new long[64 * BUCKETS_PER_POWER_OF_TWO];
  private long count;
  private long sum;
  private long max;

  public Histogram() {}

  /** Records a duration in nanoseconds. Negative ones count as 0. */
  public void record(long nanos) {
    record(nanos, 1);
  }

  public void record(long nanos, long times) {
    long time = Math.max(0, nanos);
    counts[bucket(time)] += times;
    count += times;
    sum += time * times;
    max = Math.max(max, time);
  }

  public long count() {
    return count;
  }

  /** The exact mean in nanoseconds; 0 if empty. */
  public double mean() {
    return count == 0 ? 0 : (double) sum / count;
  }

  /** The exact maximum in nanoseconds; 0 if empty. */
  public long max() {
    return max;
  }

  /** The quantile in nanoseconds, such as 0.99 for the 99th percentile; 0 if empty. */
  public long at(double quantile) {
    long rank = Math.max(1, (long) Math.ceil(quantile * count));
    long seen = 0;
    for (int i = 0; i < counts.length; i++) {
      seen += counts[i];
      if (seen >= rank) {
        return Math.min(max, end(i));
      }
    }
    return 0;
  }

  private static int bucket(long time) {
    if (time < BUCKETS_PER_POWER_OF_TWO) {
      return (int) time;
    }
    int shift = 63 - Long.numberOfLeadingZeros(time) - BITS;
    return (shift + 1) * BUCKETS_PER_POWER_OF_TWO
        + (int) (time >>> shift)
        - BUCKETS_PER_POWER_OF_TWO;
  }

  /** The longest duration in a bucket. */
  private static long end(int bucket) {
    int shift = bucket / BUCKETS_PER_POWER_OF_TWO - 1;
    return shift < 0
        ? bucket
        : ((bucket % BUCKETS_PER_POWER_OF_TWO + BUCKETS_PER_POWER_OF_TWO + 1L) << shift) - 1;
  }
}
