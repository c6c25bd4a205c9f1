package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.baseline.rhythm.Rhythm;
import io.meshspan.diagnosis.finding.Health;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/**
 * Predicts when one file system will be full. Its free space is usually a sawtooth, because old
 * data is deleted every few minutes, so the prediction follows the lowest points.
 */
final class FreeSpace {
  /** Longer than the five minutes between two deletions that are common. */
  private static final long PERIOD = 6 * MINUTE;

  private static final long MIN_INTERVAL = 4 * SECOND;

  /** Logs grow until their retention applies, so slow growth matters only on a fuller disk. */
  private static final double LOW_SHARE = 0.2;

  private static final long FAST_HORIZON = 2 * MINUTE;
  private static final int FAST_SAMPLES = 4;

  /** A smaller loss within a period is ordinary growth. */
  private static final double FALL_SHARE = 0.002;

  /** The space of a file system that is this full has stopped falling, but has not recovered. */
  private static final double FULL_SHARE = 0.01;

  /** {@code lasting} also counts the bytes that running compactions will free. */
  private record Sample(long time, long free, long lasting) {}

  private final List<Sample> samples = new ArrayList<>();

  private final Rhythm falls;
  private long fallingSince = NEVER;
  private long fellAt;
  private long followedAt;
  private long lastLow;
  private long size;

  /** When its latest status arrived. */
  long reportedAt;

  /** {@code falls} learns for how long the space falls, as during a nightly snapshot. */
  FreeSpace(Rhythm falls) {
    this.falls = falls;
  }

  /** Ignores a sample that is out of order, or follows the last one at once. */
  void add(long time, long size, long free, long reclaimable) {
    if (!samples.isEmpty() && time - last().time() < MIN_INTERVAL) {
      return;
    }
    this.size = size;
    samples.add(new Sample(time, free, free + reclaimable));
    while (time - samples.get(0).time() >= 3 * PERIOD) {
      samples.remove(0);
    }
    if (time - followedAt >= MINUTE) {
      followedAt = time;
      followFall(time);
    }
  }

  private void followFall(long time) {
    if (fallingSince != NEVER && time - fellAt > PERIOD) {
      falls.add(fallingSince, fellAt, Rhythm.MAX_MEMORY);
      fallingSince = NEVER;
    }
    long[] lows = lows(time);
    if (lows[0] < lastLow && lows[1] < Long.MAX_VALUE && lows[1] - lows[0] > FALL_SHARE * size) {
      fallingSince = fallingSince == NEVER ? time : fallingSince;
      fellAt = time;
    }
    lastLow = lows[0];
  }

  /** The lowest lasting space in each of the last three periods, the latest first. */
  private long[] lows(long time) {
    long[] lows = new long[3];
    int next = 0;
    for (int age = lows.length - 1; age >= 0; age--) {
      long low = Long.MAX_VALUE;
      for (; next < samples.size() && time - samples.get(next).time() >= age * PERIOD; next++) {
        low = Math.min(low, samples.get(next).lasting());
      }
      lows[age] = low;
    }
    return lows;
  }

  private Sample last() {
    return samples.get(samples.size() - 1);
  }

  boolean isOutdated(long time) {
    return Math.abs(time - last().time()) >= 3 * PERIOD;
  }

  /** Whether the present fall ends within this time if it lasts as long as usual, plus a tenth. */
  boolean usuallyStopsWithin(long nanos) {
    long rest = falls.usual(fellAt) / 10 * 11 - (fellAt - fallingSince);
    return fallingSince != NEVER && rest > 0 && rest < nanos;
  }

  /** The nanoseconds that are left, if they are few enough for a warning. */
  OptionalLong timeUntilFull(long horizon) {
    long free = last().free();
    double fast = fastRate();
    if (fast > 0
        && free / fast <= Math.min(horizon, FAST_HORIZON)
        && samples.stream().noneMatch(each -> each.free() < free)) {
      return OptionalLong.of((long) (free / fast));
    }
    double slow = free < LOW_SHARE * size ? slowRate() : 0;
    return slow > 0 && free / slow <= horizon && !hasRecovered()
        ? OptionalLong.of((long) (free / slow))
        : OptionalLong.empty();
  }

  /** Whether it would still show the fall that once left it so many nanoseconds. */
  Health health(long left) {
    if (last().free() < FULL_SHARE * size) {
      return Health.FAULTY;
    }
    boolean couldShow =
        left <= FAST_HORIZON || last().free() >= LOW_SHARE * size || hasAllPeriods();
    return couldShow ? Health.healthy(reportedAt) : Health.UNKNOWN;
  }

  private boolean hasAllPeriods() {
    long end = last().time();
    return end - samples.get(0).time() > 3 * PERIOD - MINUTE && lows(end)[1] < Long.MAX_VALUE;
  }

  /** Whether a deletion in the last period has freed as much as the earlier two had at best. */
  private boolean hasRecovered() {
    Sample highest =
        Collections.max(
            samples, Comparator.comparingLong(Sample::free).thenComparingLong(Sample::time));
    return last().time() - highest.time() < PERIOD;
  }

  /** Bytes per nanosecond in the slowest of the last steps. */
  private double fastRate() {
    if (samples.size() < FAST_SAMPLES) {
      return 0;
    }
    double rate = Double.MAX_VALUE;
    for (int i = samples.size() - FAST_SAMPLES + 1; i < samples.size(); i++) {
      Sample before = samples.get(i - 1);
      Sample after = samples.get(i);
      rate =
          Math.min(rate, (double) (before.free() - after.free()) / (after.time() - before.time()));
    }
    return rate;
  }

  /** The smaller drop between the lows of three periods, so that one large file is no trend. */
  private double slowRate() {
    long[] lows = lows(last().time());
    return hasAllPeriods() ? (double) Math.min(lows[2] - lows[1], lows[1] - lows[0]) / PERIOD : 0;
  }
}
