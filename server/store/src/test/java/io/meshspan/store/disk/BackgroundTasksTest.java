package io.meshspan.store.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class BackgroundTasksTest {
  @Test
  void aTaskThatFailsIsReportedAndRepeatedUntilItWorks() {
    AtomicBoolean isHeapFull = new AtomicBoolean(true);
    List<Throwable> failures = new CopyOnWriteArrayList<>();
    try (BackgroundTasks tasks = new BackgroundTasks()) {
      tasks.repeat(
          "maintenance",
          Duration.ofMillis(10),
          () -> {
            if (isHeapFull.get()) {
              throw new OutOfMemoryError("heap");
            }
          },
          failures::add);

      await().until(() -> tasks.error().isPresent());
      assertThat(tasks.error())
          .contains("maintenance has failed, and is retried: java.lang.OutOfMemoryError: heap");
      assertThat(failures.get(0)).isInstanceOf(OutOfMemoryError.class);
      isHeapFull.set(false);
      await().until(() -> tasks.error().isEmpty());
    }
  }
}
