package io.meshspan.diagnosis.coverage;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts the gaps in coverage. Not thread-safe. */
public final class BlindSpots {
  private final Map<BlindSpot.Reason, long[]> counts = new EnumMap<>(BlindSpot.Reason.class);

  public void add(BlindSpot.Reason reason, long count) {
    counts.computeIfAbsent(reason, any -> new long[1])[0] += count;
  }

  public void set(BlindSpot.Reason reason, long count) {
    counts.put(reason, new long[] {count});
  }

  /** Returns a task that increments the count. */
  public Runnable counter(BlindSpot.Reason reason) {
    return () -> add(reason, 1);
  }

  /** Returns the blind spots with a count above 0. */
  public List<BlindSpot> list() {
    return counts.entrySet().stream()
        .filter(each -> each.getValue()[0] > 0)
        .map(each -> new BlindSpot(each.getKey(), each.getValue()[0]))
        .toList();
  }
}
