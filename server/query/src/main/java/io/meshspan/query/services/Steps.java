package io.meshspan.query.services;

import io.meshspan.store.TimeRange;

/** Divides a range into at most 60 steps. The last includes the end of the range. */
record Steps(TimeRange range) {
  private static final int MAX_COUNT = 60;

  long nanos() {
    return Math.max(0, length() - 1) / MAX_COUNT + 1;
  }

  int count() {
    return (int) (Math.max(0, length() - 1) / nanos()) + 1;
  }

  int indexOf(long epochNanos) {
    return (int) Math.min(count() - 1, (epochNanos - range.startEpochNanos()) / nanos());
  }

  TimeRange at(int index) {
    long start = range.startEpochNanos() + index * nanos();
    return new TimeRange(start, index == count() - 1 ? range.endEpochNanos() : start + nanos() - 1);
  }

  private long length() {
    return range.endEpochNanos() - range.startEpochNanos();
  }
}
