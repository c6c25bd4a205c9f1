package io.meshspan.instrumentation.kafka;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Keeps the values with the longest durations, up to a limit. Thread-safe. */
final class Slowest<T> {
  private record Timed<T>(T value, long nanos) {}

  private final int limit;
  private final PriorityQueue<Timed<T>> kept =
      new PriorityQueue<>(Comparator.comparingLong(Timed::nanos));

  Slowest(int limit) {
    this.limit = limit;
  }

  synchronized void offer(T value, long nanos) {
    kept.add(new Timed<>(value, nanos));
    if (kept.size() > limit) {
      kept.remove();
    }
  }

  /** Removes and returns the values, fastest first. */
  synchronized List<T> drain() {
    List<T> values = new ArrayList<>();
    while (!kept.isEmpty()) {
      values.add(kept.remove().value());
    }
    return values;
  }
}
