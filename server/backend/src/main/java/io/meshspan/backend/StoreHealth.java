package io.meshspan.backend;

import io.meshspan.query.statistics.DiskStatistics;
import io.meshspan.store.disk.DiskStore;
import java.io.IOException;
import java.util.Optional;

/** The state of the stores in a data directory. Thread-safe. */
final class StoreHealth {
  private final DiskStore store;
  private final DiskStore archive;

  StoreHealth(DiskStore store, DiskStore archive) {
    this.store = store;
    this.archive = archive;
  }

  /** Why spans cannot be stored, in one line; empty when they can. */
  Optional<String> error() {
    return store
        .writeError()
        .or(() -> archive.writeError().map(text -> "archive: " + text))
        .map(text -> text.lines().findFirst().orElse(text));
  }

  DiskStatistics statistics() {
    try {
      return new DiskStatistics(
          store.bytes() + archive.bytes(), error().or(store::fileWarning).or(archive::fileWarning));
    } catch (IOException e) {
      // The size of the segments is known without reading the directory.
      return new DiskStatistics(
          store.segmentBytes() + archive.segmentBytes(),
          Optional.of(error().orElse("the directory cannot be read: " + e.getMessage())));
    }
  }
}
