package io.meshspan.backend;

import io.meshspan.backend.metrics.StoreLimitMetrics;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.query.statistics.ClickHouseStatistics;
import io.meshspan.store.SpanStore;
import io.meshspan.store.clickhouse.ClickHouseOptions;
import io.meshspan.store.clickhouse.ClickHouseStore;
import io.meshspan.store.disk.DiskStore;
import io.meshspan.store.disk.DiskStoreOptions;
import io.meshspan.store.disk.Retention;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/**
 * The stores of a backend.
 *
 * @param archive for traces that users archive
 * @param archivedSpans capacity of the archive
 * @param recovered only for a data directory
 * @param health only for a data directory
 */
record Stores(
    SpanStore store,
    SpanStore archive,
    long archivedSpans,
    Optional<RecoveredSpans> recovered,
    Optional<StoreHealth> health,
    StoreLimitMetrics limits) {
  private static final String ARCHIVE = "archive";
  private static final int ARCHIVED_IN_MEMORY = 100_000;
  private static final long ARCHIVED_ON_DISK = 10_000_000;

  /** Small, since traces are archived rarely and one at a time. */
  private static final int ARCHIVE_HEAD_SPANS = 4_096;

  private static final Retention NEVER_DROPPED =
      new Retention(Duration.ofDays(36_500), Long.MAX_VALUE);

  static Stores open(BackendConfig config, Scheduler scheduler) {
    int spansPerTrace = config.storeLimits().spansPerTrace();
    if (config.clickHouse().isPresent()) {
      ClickHouseStore store =
          ClickHouseStore.open(
              config.clickHouse().get(),
              spansPerTrace,
              LoggerFactory.getLogger(ClickHouseStore.class)::warn);
      return new Stores(
          store,
          store.archive(),
          ARCHIVED_ON_DISK,
          Optional.empty(),
          Optional.empty(),
          new StoreLimitMetrics(
              OptionalLong.empty(), Long.MAX_VALUE, Optional.of(store.keepFor())));
    } else if (config.data().isEmpty()) {
      StoreLimits archived = new StoreLimits(ARCHIVED_IN_MEMORY, spansPerTrace, Long.MAX_VALUE);
      return new Stores(
          new MemoryStore(config.storeLimits()),
          new MemoryStore(archived),
          ARCHIVED_IN_MEMORY,
          Optional.empty(),
          Optional.empty(),
          new StoreLimitMetrics(
              OptionalLong.of(config.storeLimits().spans()),
              config.storeLimits().bytes(),
              Optional.empty()));
    }
    try {
      return onDisk(config.data().get(), spansPerTrace, scheduler);
    } catch (IOException e) {
      throw new DataDirectoryException(config.data().get().path(), e);
    }
  }

  /** The store, if it is in ClickHouse. */
  Optional<ClickHouseStore> clickHouse() {
    return store instanceof ClickHouseStore shared ? Optional.of(shared) : Optional.empty();
  }

  /** Why spans cannot be stored, in one line; empty when they can. */
  Optional<String> error() {
    return health
        .flatMap(StoreHealth::error)
        .or(() -> clickHouse().flatMap(ClickHouseStore::error));
  }

  /**
   * The current problem of the disk or of a ClickHouse server, even if spans can still be stored.
   */
  Optional<String> problem() {
    return health
        .flatMap(each -> each.statistics().trouble())
        .or(() -> clickHouse().flatMap(each -> each.error().or(each::serverErrors)));
  }

  /** Queries ClickHouse. Throws if the store is another one. */
  ClickHouseStatistics clickHouseStatistics(ClickHouseOptions options) {
    return new ClickHouseStatistics(
        options.urls(), options.database(), clickHouse().orElseThrow().bytes(), problem());
  }

  void close() {
    archive.close();
    store.close();
  }

  private static Stores onDisk(DataDirectory directory, int spansPerTrace, Scheduler scheduler)
      throws IOException {
    DiskStoreOptions options = directory.options().spansPerTrace(spansPerTrace);
    Function<String, Consumer<Throwable>> monitors =
        task -> scheduler.monitor("store-" + task)::failed;
    DiskStore store = DiskStore.open(directory.path(), options, monitors);
    try {
      DiskStore archive =
          DiskStore.open(
              directory.path().resolve(ARCHIVE),
              options.with(NEVER_DROPPED).memTableSpans(ARCHIVE_HEAD_SPANS),
              monitors);
      return new Stores(
          store,
          archive,
          ARCHIVED_ON_DISK,
          Optional.of(RecoveredSpans.of(store.recovery())),
          Optional.of(new StoreHealth(store, archive)),
          new StoreLimitMetrics(
              OptionalLong.empty(),
              options.retention().bytes(),
              Optional.of(options.retention().age())));
    } catch (IOException | RuntimeException e) {
      store.close();
      throw e;
    }
  }
}
