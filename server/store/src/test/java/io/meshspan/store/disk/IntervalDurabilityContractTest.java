package io.meshspan.store.disk;

import io.meshspan.log.FileOutput;
import io.meshspan.store.LocalStoreContract;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.StoreLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * The store contract with real periodic syncs, so frequent that they race with appends and flushes.
 */
@Tag("slow")
final class IntervalDurabilityContractTest extends LocalStoreContract {
  @TempDir Path directory;

  @Override
  protected SpanStore open(StoreLimits limits) {
    try {
      return TestStores.open(
          Files.createTempDirectory(directory, "store"),
          DiskStoreOptions.standard()
              .with(new Durability.Interval(Duration.ofMillis(1)))
              .spansPerTrace(limits.spansPerTrace())
              .memTableSpans(20),
          FileOutput::ofFile,
          Clock.systemUTC());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
