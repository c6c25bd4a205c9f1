package io.meshspan.store.disk;

import java.time.Duration;

/** When a batch is acknowledged. */
public sealed interface Durability {
  /** After a sync, so that it survives a power failure. Concurrent batches share one sync. */
  record Sync() implements Durability {}

  /**
   * After a write, so that it survives a kill of the process. A power failure may lose what came
   * since the last sync.
   *
   * @param every the time between two syncs, at least a millisecond
   */
  record Interval(Duration every) implements Durability {
    public Interval {
      if (every.toMillis() < 1) {
        throw new IllegalArgumentException(
            "the sync interval must be at least a millisecond, not " + every);
      }
    }
  }
}
