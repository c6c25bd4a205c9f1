package io.meshspan.instrumentation.cassandra;

import io.meshspan.instrumentation.common.server.SpanReporter;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs work that may wait for one of Cassandra's locks. On the reporter's thread, that wait would
 * make the node look silent. The thread ends when it gets no more work.
 */
final class BackgroundTask {
  private static final int IDLE_SECONDS = 3;

  private final SpanReporter reporter;
  private final Executor executor;
  private final AtomicBoolean isBusy = new AtomicBoolean();

  BackgroundTask(String threadName, SpanReporter reporter) {
    this.reporter = reporter;
    executor =
        new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            work -> {
              Thread thread = new Thread(work, threadName);
              thread.setDaemon(true);
              return thread;
            });
  }

  void runUnlessBusy(Runnable work) {
    if (isBusy.compareAndSet(false, true)) {
      executor.execute(() -> run(work));
    }
  }

  private void run(Runnable work) {
    try {
      work.run();
    } catch (Throwable e) {
      reporter.failed(e); // Cassandra's handler of uncaught exceptions may stop the node
    } finally {
      isBusy.set(false);
    }
  }
}
