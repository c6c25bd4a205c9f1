package io.meshspan.instrumentation.operatorsdk;

import java.util.LinkedHashMap;
import java.util.Map;

/** Limits the events and writes that a controller keeps for all its resources. Not thread-safe. */
final class HistoryBudget {
  private static final int MAX_ENTRIES = 30_000;

  private final Map<ResourceHistory, Integer> sizes = new LinkedHashMap<>();
  private int total;

  /** Counts a history again, and trims those that changed least recently. */
  void update(ResourceHistory history) {
    remove(history);
    int size = history.size();
    if (size > 0) {
      sizes.put(history, size);
      total += size;
    }
    while (total > MAX_ENTRIES) {
      ResourceHistory oldest = sizes.keySet().iterator().next();
      remove(oldest);
      oldest.trim();
    }
  }

  void remove(ResourceHistory history) {
    Integer size = sizes.remove(history);
    if (size != null) {
      total -= size;
    }
  }
}
