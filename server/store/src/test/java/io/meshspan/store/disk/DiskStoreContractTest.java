package io.meshspan.store.disk;

import io.meshspan.store.LocalStoreContract;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.StoreLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** The store contract with a tiny memtable, so that flushes and merges run all the time. */
final class DiskStoreContractTest extends LocalStoreContract {
  @TempDir Path directory;

  @Override
  protected SpanStore open(StoreLimits limits) {
    try {
      return TestStores.open(
          Files.createTempDirectory(directory, "store"),
          DiskStoreOptions.standard().spansPerTrace(limits.spansPerTrace()).memTableSpans(7));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
