package io.meshspan.store.disk;

import io.meshspan.store.SpanRollup;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Optional;

/** The sums of a memtable's spans, kept up as they arrive. Thread-safe. */
final class MemTableRollups {
  /** Span names that contain ids would have a sum for each span. */
  static final int MAX_ROLLUPS = 4_096;

  private SpanRollups sums = new SpanRollups(); // null once they are incomplete
  private long earliestStart = Long.MAX_VALUE;
  private long latestStart = Long.MIN_VALUE;

  /** The sums at one moment, and the first and last start of their spans. */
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

  /** For changes that sums cannot follow. */
  synchronized void discard() {
    sums = null;
  }

  /** Empty if the spans have to be read. */
  synchronized Optional<State> state() {
    return sums == null || sums.size() == 0
        ? Optional.empty()
        : Optional.of(new State(sums.toList(), new TimeRange(earliestStart, latestStart)));
  }
}
