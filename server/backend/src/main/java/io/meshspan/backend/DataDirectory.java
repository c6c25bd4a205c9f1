package io.meshspan.backend;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.disk.DiskStoreOptions;
import io.meshspan.store.disk.Durability;
import io.meshspan.store.disk.Retention;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A directory for spans.
 *
 * @param path created if it is missing
 * @param options of the store; its spans per trace are replaced by {@link
 *     BackendConfig#storeLimits}
 */
public record DataDirectory(Path path, DiskStoreOptions options) {
  public DataDirectory {
    requireNonNull(path, "path");
    requireNonNull(options, "options");
  }

  /** Keeps spans for 14 days in 20 GiB, and syncs each batch before it is acknowledged. */
  public static DataDirectory at(Path path) {
    return new DataDirectory(path, DiskStoreOptions.standard());
  }

  /**
   * Keeps spans until either limit is reached.
   *
   * @param age at least a minute
   * @param bytes without the write-ahead log
   */
  public DataDirectory withRetention(Duration age, long bytes) {
    return new DataDirectory(path, options.with(new Retention(age, bytes)));
  }

  /**
   * Acknowledges batches before they are synced. A power failure can lose one interval.
   *
   * @param interval at least a millisecond
   */
  public DataDirectory withSyncInterval(Duration interval) {
    return new DataDirectory(path, options.with(new Durability.Interval(interval)));
  }
}
