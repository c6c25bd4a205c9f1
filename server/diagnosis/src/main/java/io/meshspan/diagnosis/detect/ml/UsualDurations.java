package io.meshspan.diagnosis.detect.ml;

import io.meshspan.diagnosis.support.RecentValues;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** A model's usual time by batch size. An item of a large batch costs less than a single one. */
final class UsualDurations {
  private static final int MIN_SAMPLES = 3;

  private final int capacity;
  private final Deque<Sample> samples = new ArrayDeque<>();

  /** The median time of an item, by size class. Computed on demand. */
  private final NavigableMap<Long, Long> medians = new TreeMap<>();

  private record Sample(long sizeClass, long itemNanos) {}

  UsualDurations(int capacity) {
    this.capacity = capacity;
  }

  void add(ModelCall call) {
    samples.addLast(new Sample(Long.highestOneBit(call.items()), call.duration() / call.items()));
    if (samples.size() > capacity) {
      samples.removeFirst();
    }
    medians.clear();
  }

  /** Pairs of a size class and its median. */
  LongStream toNumbers() {
    computeMedians();
    return medians.entrySet().stream()
        .flatMapToLong(it -> LongStream.of(it.getKey(), it.getValue()));
  }

  void restore(long sizeClass, long itemNanos) {
    samples.addAll(Collections.nCopies(MIN_SAMPLES, new Sample(sizeClass, itemNanos)));
  }

  /** The usual nanoseconds for a batch like this; its own if nothing is known. */
  long of(ModelCall call) {
    if (medians.isEmpty()) {
      computeMedians();
    }
    // For an unknown size, both estimates err on the long side.
    Map.Entry<Long, Long> smaller = medians.floorEntry(call.items());
    if (smaller != null) {
      return smaller.getValue() * call.items();
    }
    Map.Entry<Long, Long> larger = medians.firstEntry();
    return larger == null ? call.duration() : larger.getValue() * larger.getKey();
  }

  private void computeMedians() {
    Map<Long, RecentValues> byClass = new HashMap<>();
    for (Sample each : samples) {
      byClass
          .computeIfAbsent(each.sizeClass(), any -> new RecentValues(capacity))
          .add(each.itemNanos());
    }
    byClass.values().removeIf(each -> each.size() < MIN_SAMPLES);
    byClass.forEach((sizeClass, times) -> medians.put(sizeClass, times.quantile(0.5)));
  }
}
