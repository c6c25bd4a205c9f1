package io.meshspan.store.disk;

import static io.meshspan.store.disk.TestStores.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackgroundFailuresTest {
  private final Map<String, Throwable> failures = new ConcurrentHashMap<>();
  private final OutOfMemoryError heapIsFull = new OutOfMemoryError("heap");
  private final ManualClock clock = new ManualClock();
  @TempDir Path directory;

  @Test
  void aMergeThatWasGivenUpIsReportedUntilItsSegmentsExpire() throws IOException {
    try (DiskStore store = failingAtSegment(Compaction.MERGE_FACTOR + 1)) {
      for (int i = 1; i <= Compaction.MERGE_FACTOR; i++) {
        int spans = i;
        store.append(List.of(NumberedSpans.of(4L * i)));
        await().until(() -> store.segmentSpans() == spans);
      }
      await()
          .until(
              () -> {
                store.maintain();
                return failures.containsKey("merge") && store.writeError().isEmpty();
              });
      assertThat(failures).containsEntry("merge", heapIsFull);
      assertThat(store.fileWarning().orElse("")).contains("unmerged", "OutOfMemoryError");

      clock.advance(Duration.ofDays(400));
      store.compaction.expire();
      assertThat(store.compaction.warning()).isEmpty();
    }
  }

  @Test
  void aFailedFlushIsReportedWithItsException() throws IOException {
    try (DiskStore store = failingAtSegment(1)) {
      store.append(NumberedSpans.first(1));
      await().untilAsserted(() -> assertThat(failures).containsEntry("flush", heapIsFull));
    }
  }

  private DiskStore failingAtSegment(int failing) throws IOException {
    AtomicInteger segments = new AtomicInteger();
    FileOperations disk =
        file -> {
          if (file.toString().endsWith(".tmp") && segments.incrementAndGet() == failing) {
            throw heapIsFull;
          }
          return TestStores.unsynced(file);
        };
    return DiskStore.open(
        directory,
        DiskStoreOptions.standard().memTableSpans(1),
        disk,
        clock,
        Duration.ofMinutes(10),
        task -> failure -> failures.put(task, failure));
  }
}
