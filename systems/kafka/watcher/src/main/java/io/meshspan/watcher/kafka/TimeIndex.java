package io.meshspan.watcher.kafka;

import java.util.Collections;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds when a record of one log was written, without fetching it. Kafka gives the first offset at
 * or after a time, so a bisection over times encloses the record. All times are epoch milliseconds.
 */
final class TimeIndex {
  private static final int MAX_KEPT = 48;
  private static final long MIN_ERROR = 2_000;

  /** The first offset at or after each time. */
  private final NavigableMap<Long, Long> offsets = new TreeMap<>();

  void add(long time, long offset) {
    offsets.put(time, offset);
  }

  /** A time before which the record was written, and at most this one. */
  long writtenBefore(long offset, long limit) {
    for (var each : offsets.headMap(limit).entrySet()) {
      if (each.getValue() > offset) {
        return each.getKey();
      }
    }
    return limit;
  }

  /** Whether {@link #writtenBefore} is right within a hundredth of the record's age. */
  boolean isPrecise(long offset, long limit, long now) {
    long before = writtenBefore(offset, limit);
    Long after = offsets.lowerKey(before);
    boolean isInFuture =
        offsets.tailMap(limit + MIN_ERROR).values().stream().anyMatch(each -> each <= offset);
    return after != null && !isInFuture && isNarrow(after, before, now);
  }

  private static boolean isNarrow(long after, long before, long now) {
    return before - after <= Math.max(MIN_ERROR, (now - before) / 100);
  }

  /** The time to ask for next; empty if no answer can tell more. */
  OptionalLong nextQuestion(long offset, long limit, long now) {
    long before = writtenBefore(offset, limit);
    Long after = offsets.lowerKey(before);
    if (after == null) {
      return offsets.containsKey(0L) ? OptionalLong.empty() : OptionalLong.of(0);
    }
    // Ages range from seconds to weeks, so each step halves their ratio.
    long age = (long) Math.sqrt((now - after) * (double) Math.max(MIN_ERROR, now - before));
    return isNarrow(after, before, now)
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(after + 1, Math.min(before - 1, now - age)));
  }

  /** Once there are many answers, keeps only those that enclose these offsets. */
  void retainFor(Set<Long> wanted, long limit) {
    if (offsets.size() > MAX_KEPT * wanted.size()) {
      Set<Long> kept = new HashSet<>();
      for (long offset : wanted) {
        long before = writtenBefore(offset, limit);
        Collections.addAll(kept, before, offsets.lowerKey(before));
      }
      offsets.keySet().retainAll(kept);
    }
  }
}
