package io.meshspan.diagnosis.servers;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import java.util.ArrayDeque;
import java.util.Deque;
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

  private static final double LOW_SHARE = 0.2;
  private static final long FAST_HORIZON = 2 * MINUTE;
  private static final int FAST_SAMPLES = 4;

  private record Sample(long time, long free) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  /** Ignores a sample that is out of order, or follows the last one at once. */
  void add(long time, long free) {
    if (samples.isEmpty() || time - samples.peekLast().time() >= MIN_INTERVAL) {
      samples.addLast(new Sample(time, free));
      samples.removeIf(each -> time - each.time() >= 3 * PERIOD);
    }
  }

  /** The nanoseconds that are left, if they are few enough for a warning. */
  OptionalLong timeUntilFull(long size, long horizon) {
    long free = samples.peekLast().free();
    double fast = fastRate();
    if (fast > 0 && free / fast <= Math.min(horizon, FAST_HORIZON)) {
      return OptionalLong.of((long) (free / fast));
    }
    double slow = slowRate();
    return slow > 0 && free / slow <= horizon && free < LOW_SHARE * size
        ? OptionalLong.of((long) (free / slow))
        : OptionalLong.empty();
  }

  /** Bytes per nanosecond in the slowest of the last steps; 0 unless they lead to a new low. */
  private double fastRate() {
    List<Sample> all = List.copyOf(samples);
    long free = samples.peekLast().free();
    if (all.size() < FAST_SAMPLES || all.stream().anyMatch(each -> each.free() < free)) {
      return 0;
    }
    double rate = Double.MAX_VALUE;
    for (int i = all.size() - FAST_SAMPLES + 1; i < all.size(); i++) {
      Sample before = all.get(i - 1);
      Sample after = all.get(i);
      rate =
          Math.min(rate, (double) (before.free() - after.free()) / (after.time() - before.time()));
    }
    return rate;
  }

  /** The smaller drop between the lows of three periods, so that one large file is no trend. */
  private double slowRate() {
    long end = samples.peekLast().time();
    long[] lows = {Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE};
    for (Sample each : samples) {
      int age = (int) ((end - each.time()) / PERIOD);
      lows[age] = Math.min(lows[age], each.free());
    }
    boolean isComplete =
        end - samples.peekFirst().time() > 3 * PERIOD - MINUTE && lows[1] < Long.MAX_VALUE;
    return isComplete ? (double) Math.min(lows[2] - lows[1], lows[1] - lows[0]) / PERIOD : 0;
  }
}
