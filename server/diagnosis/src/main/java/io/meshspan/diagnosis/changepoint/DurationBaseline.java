package io.meshspan.diagnosis.changepoint;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import java.util.Arrays;

/**
 * The normal durations of an operation: a decaying histogram with four buckets per power of two.
 * Durations are in nanoseconds.
 */
public final class DurationBaseline {
  private static final int MIN_VALUES = 5;

  /** A baseline decays faster for this long, because its first values come from a cold process. */
  private static final long YOUNG = 2 * MINUTE;

  private static final int YOUNG_CAPACITY = 128;

  /** At one value per second, a gradual slowdown takes about ten minutes to enter the baseline. */
  private static final int CAPACITY = 1_024;

  private static final int UNIT_BITS = 12;
  private static final int MAX_BUCKET = 4 * 32;
  private static final short[] EMPTY = {};

  /** The bucket counts, starting with bucket {@link #first}. */
  private short[] counts = EMPTY;

  private short first;
  private short total;
  private long createdAt = NEVER;
  private long learntAt = NEVER;

  /** The 90th percentile. */
  private long high;

  public boolean isKnown() {
    return total >= MIN_VALUES;
  }

  /**
   * Returns true if a duration exceeds the 90th percentile by a factor of two and by the margin.
   */
  public boolean isSlow(long duration, long margin) {
    return isKnown() && duration > high + Math.max(high, margin);
  }

  /** Whether a duration is slow even at a tenth of its length. */
  public boolean isExtreme(long duration, long margin) {
    return isSlow(duration / 10, margin);
  }

  public long median() {
    return quantile(0.5);
  }

  /** Returns when the first value was added. */
  public long createdAt() {
    return createdAt;
  }

  public void learn(long duration, long now) {
    createdAt = createdAt == NEVER ? now : createdAt;
    boolean isYoung = now - createdAt < YOUNG;
    if (!isYoung && total >= YOUNG_CAPACITY / 2 && now - learntAt < SECOND) {
      return;
    }
    learntAt = now;
    add(bucketOf(duration), 1);
    if (total >= (isYoung ? YOUNG_CAPACITY : CAPACITY)) {
      halve();
    }
    high = quantile(0.9);
  }

  public void reset() {
    counts = EMPTY;
    total = 0;
    createdAt = NEVER;
  }

  private void add(int bucket, int count) {
    if (counts.length == 0) {
      first = (short) bucket;
    }
    if (bucket < first || bucket >= first + counts.length) {
      int from = Math.min(first, bucket);
      short[] wider = new short[Math.max(first + counts.length, bucket + 1) - from];
      System.arraycopy(counts, 0, wider, first - from, counts.length);
      counts = wider;
      first = (short) from;
    }
    counts[bucket - first] = (short) (counts[bucket - first] + count);
    total = (short) (total + count);
  }

  /**
   * Halves the counts. Remainders carry over to the next bucket, so rare durations keep their
   * share.
   */
  private void halve() {
    int remainder = 0;
    for (int i = 0; i < counts.length; i++) {
      int count = counts[i] + remainder;
      counts[i] = (short) (count / 2);
      remainder = count % 2;
    }
    total = (short) (total / 2);
  }

  private long quantile(double share) {
    int rank = (int) (share * (total - 1));
    for (int i = 0; i < counts.length; i++) {
      if (rank < counts[i]) {
        long from = lowerBound(first + i);
        return from + (long) ((lowerBound(first + i + 1) - from) * (rank + 0.5) / counts[i]);
      }
      rank -= counts[i];
    }
    return 0;
  }

  private static int bucketOf(long duration) {
    long units = (Math.max(0, duration) >> UNIT_BITS) + 4;
    int exponent = Long.SIZE - Long.numberOfLeadingZeros(units) - 3;
    return Math.min(MAX_BUCKET, 4 * exponent + (int) (units >> exponent) - 4);
  }

  private static long lowerBound(int bucket) {
    return (((4L + bucket % 4) << (bucket / 4)) - 4) << UNIT_BITS;
  }

  /**
   * Serializes the first bucket's index and the counts, such as {@code 31 2 40 7}; "" if there are
   * too few values.
   */
  public String save() {
    if (!isKnown()) {
      return "";
    }
    StringBuilder text = new StringBuilder().append(first);
    for (short count : counts) {
      text.append(' ').append(count);
    }
    return text.toString();
  }

  /**
   * Parses the output of {@link #save}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public void restore(String text, long now) {
    reset();
    if (text.isEmpty()) {
      return;
    }
    int[] numbers = Arrays.stream(text.split(" ", -1)).mapToInt(Integer::parseInt).toArray();
    if (Arrays.stream(numbers).anyMatch(each -> each < 0 || each > CAPACITY)
        || Arrays.stream(numbers).skip(1).sum() > CAPACITY
        || numbers[0] + numbers.length - 2 > MAX_BUCKET) {
      throw new IllegalArgumentException("\"" + text + "\" is not a histogram");
    }
    for (int i = 1; i < numbers.length; i++) {
      add(numbers[0] + i - 1, numbers[i]);
    }
    createdAt = now - YOUNG;
    high = quantile(0.9);
  }
}
