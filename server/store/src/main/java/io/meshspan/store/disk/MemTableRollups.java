package io.meshspan.store.disk;

import io.meshspan.store.SpanRollup;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Optional;

/** The rollups of a memtable, updated as spans arrive. Thread-safe. */
final class MemTableRollups {
  /** Bounds memory: span names that contain ids would create a rollup per span. */
  static final int MAX_ROLLUPS = 4_096;

  private SpanRollups sums = new SpanRollups(); // null once discarded
  private long earliestStart = Long.MAX_VALUE;
  private long latestStart = Long.MIN_VALUE;

  /** A snapshot of the rollups, and the range of their spans' starts. */
  record State(List<SpanRollup> sums, TimeRange starts) {}

  synchronized void add(List<Span> spans) {
    for (int i = 0; i < spans.size() && sums != null; i++) {
      Span span = spans.get(i);
      earliestStart = Math.min(earliestStart, span.startEpochNanos());
      latestStart = Math.max(latestStart, span.startEpochNanos());
      sums.add(span);
      if (sums.size() > MAX_ROLLUPS) {
        discard();
      }
    }
  }

  /** Stops maintaining rollups, after a change that cannot be applied incrementally. */
  synchronized void discard() {
    sums = null;
  }

  /** Empty if there are no rollups; the caller must then read the spans. */
  synchronized Optional<State> state() {
    return sums == null || sums.size() == 0
        ? Optional.empty()
        : Optional.of(new State(sums.toList(), new TimeRange(earliestStart, latestStart)));
  }
}
