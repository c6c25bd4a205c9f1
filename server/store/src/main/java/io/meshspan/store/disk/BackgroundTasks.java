package io.meshspan.store.disk;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The background threads of a store, started on demand. */
final class BackgroundTasks implements AutoCloseable {
  // One each for syncs, flushes and merges, so that none waits for another.
  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(
          3,
          task -> {
            Thread thread = new Thread(task, "meshspan-store");
            thread.setDaemon(true);
            return thread;
          });

  void repeat(Duration period, Runnable task) {
    var unused =
        threads.scheduleWithFixedDelay(
            task, period.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
  }

  void start(Runnable task) {
    threads.execute(task);
  }

  /**
   * Waits up to a minute for running tasks, then interrupts them. An interrupted task may leave an
   * unfinished file.
   */
  @Override
  public void close() {
    threads.shutdown();
    try {
      if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
        threads.shutdownNow();
      }
    } catch (InterruptedException e) {
      threads.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
