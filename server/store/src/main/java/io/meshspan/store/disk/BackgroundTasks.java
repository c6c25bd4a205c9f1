package io.meshspan.store.disk;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The background threads of a store, started on demand. */
final class BackgroundTasks implements AutoCloseable {
  // One each for syncs, flushes, merges and sidecars, so that none waits for another.
  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(
          4,
          task -> {
            Thread thread = new Thread(task, "meshspan-store");
            thread.setDaemon(true);
            return thread;
          });

  private final Map<String, String> errors = new ConcurrentHashMap<>();

  /** Repeats a task, also after it has failed. */
  void repeat(String name, Duration period, Runnable task, Consumer<Throwable> onFailure) {
    long nanos = period.toNanos();
    var unused =
        threads.scheduleWithFixedDelay(
            () -> run(name, task, onFailure), nanos, nanos, TimeUnit.NANOSECONDS);
  }

  private void run(String name, Runnable task, Consumer<Throwable> onFailure) {
    try {
      task.run();
      errors.remove(name);
    } catch (RuntimeException | Error e) {
      onFailure.accept(e);
      errors.put(name, name + " has failed, and is retried: " + e);
    }
  }

  /** The error of a repeating task whose latest run has failed. */
  Optional<String> error() {
    return errors.values().stream().findFirst();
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
