package io.meshspan.store.disk;

import io.meshspan.log.FileOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Opens stores for tests whose result must not depend on the speed of the disk. */
final class TestStores {
  /** So long that a slow flush never makes the store refuse a batch. */
  private static final Duration MAX_FLUSH_WAIT = Duration.ofMinutes(10);

  private TestStores() {}

  /** Opens a store on real files that are not synced. Only a power failure would show that. */
  static DiskStore open(Path directory, DiskStoreOptions options) throws IOException {
    return open(directory, options, TestStores::unsynced, Clock.systemUTC());
  }

  static DiskStore open(Path directory, DiskStoreOptions options, FileOperations disk, Clock clock)
      throws IOException {
    return DiskStore.open(directory, options, disk, clock, MAX_FLUSH_WAIT, task -> failure -> {});
  }

  static FileOutput unsynced(Path file) throws IOException {
    FileOutput real = FileOutput.ofFile(file);
    return new FileOutput() {
      @Override
      public void write(byte[] bytes) throws IOException {
        real.write(bytes);
      }

      @Override
      public void sync() {}

      @Override
      public void close() throws IOException {
        real.close();
      }
    };
  }

  /**
   * Waits for the store's background threads as long as the store itself does. Awaitility's default
   * of 10 s would be a limit on their speed. Polls often, since most flushes take milliseconds.
   */
  static ConditionFactory await() {
    return Awaitility.await()
        .atMost(MAX_FLUSH_WAIT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5));
  }
}
