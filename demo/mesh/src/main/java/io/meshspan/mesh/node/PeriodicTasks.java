package io.meshspan.mesh.node;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs periodic tasks. Exceptions are logged, and the task runs again. */
final class PeriodicTasks implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicTasks.class);
  private final ScheduledExecutorService threads;

  PeriodicTasks(int threads) {
    this.threads =
        Executors.newScheduledThreadPool(
            threads,
            task -> {
              Thread thread = new Thread(task, "rounds");
              thread.setDaemon(true);
              return thread;
            });
  }

  void every(Duration delay, String name, Runnable task) {
    var unused =
        threads.scheduleWithFixedDelay(
            () -> runSafely(name, task), delay.toMillis(), delay.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** At a fixed rate, even if single runs are late. */
  void atFixedRate(Duration period, String name, Runnable task) {
    var unused =
        threads.scheduleAtFixedRate(
            () -> runSafely(name, task), period.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
  }

  private static void runSafely(String name, Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("{} failed", name, e);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
