package io.meshspan.sdk.tail;

/**
 * An estimate of a high quantile of recent durations. The histogram's buckets are 1/16 of a power
 * of two wide (6 % accuracy); all counts are halved at 4,096 values, so that old ones fade. Not
 * thread-safe.
 */
final class RunningQuantile {
  private static final int STEPS = 16;
  private static final int STEP_BITS = 4;
  private static final int BUCKETS = Long.SIZE * STEPS;
  private static final int MAX_TOTAL = 4_096;
  private static final int MIN_TOTAL = 200;
  private static final int UPDATE_INTERVAL = 64;

  private final double shareAbove;
  private final int[] counts = new int[BUCKETS];
  private int total;
  private int sinceUpdate;
  // The last bucket that is not above the quantile; initially none is above.
  private int last = BUCKETS;

  /** The ratio of values above the quantile is, for example, 0.01 for p99. */
  RunningQuantile(double shareAbove) {
    this.shareAbove = shareAbove;
  }

  /** Adds a value; returns whether it is above the quantile of the previous ones. */
  boolean isAbove(long nanos) {
    int bucket = bucket(Math.max(1, nanos));
    boolean isAbove = bucket > last;
    counts[bucket]++;
    total++;
    if (++sinceUpdate >= UPDATE_INTERVAL && total >= MIN_TOTAL) {
      update();
    }
    return isAbove;
  }

  private void update() {
    sinceUpdate = 0;
    if (total >= MAX_TOTAL) {
      total = 0;
      for (int i = 0; i < BUCKETS; i++) {
        counts[i] /= 2;
        total += counts[i];
      }
    }
    int above = 0;
    int bucket = BUCKETS - 1;
    while (bucket > 0 && above + counts[bucket] <= shareAbove * total) {
      above += counts[bucket];
      bucket--;
    }
    last = bucket;
  }

  /** The exponent and the four most significant bits after the first. */
  private static int bucket(long nanos) {
    int power = Long.SIZE - 1 - Long.numberOfLeadingZeros(nanos);
    long step = power >= STEP_BITS ? nanos >>> (power - STEP_BITS) : nanos << (STEP_BITS - power);
    return power * STEPS + (int) (step & (STEPS - 1));
  }
}
