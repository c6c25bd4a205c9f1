package io.meshspan.store.disk;

import java.time.Duration;

/** When a batch is acknowledged. */
public sealed interface Durability {
  /**
   * After an fsync, so that the batch survives a power failure. Concurrent batches share one fsync.
   */
  record Sync() implements Durability {}

  /**
   * After the write, so that the batch survives a kill of the process. A power failure may lose the
   * batches since the last fsync.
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
