package io.meshspan.instrumentation.ratis;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A daemon thread per server that sweeps for unfinished spans five times per second, and every few
 * milliseconds during an election or a measured flush: Ratis reports neither a lost election nor
 * the end of a flush.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the tasks handle their exceptions
final class ServerMonitor {
  private static final long SWEEP_MILLIS = 200;
  private static final long POLL_MILLIS = 3;

  private final Runnable sweep;
  private final Supplier<Next> poll;
  private final AtomicBoolean isPolling = new AtomicBoolean();
  private ScheduledThreadPoolExecutor executor; // null if not running; guarded by this

  ServerMonitor(Runnable sweep, Supplier<Next> poll) {
    this.sweep = sweep;
    this.poll = poll;
  }

  synchronized void start(String nodeId) {
    if (executor == null) {
      executor =
          new ScheduledThreadPoolExecutor(
              1,
              task -> {
                Thread thread = new Thread(task, "meshspan-ratis-" + nodeId);
                thread.setDaemon(true);
                return thread;
              });
      executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
      executor.scheduleWithFixedDelay(sweep, SWEEP_MILLIS, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Polls frequently until nothing is left to wait for. */
  void startPolling() {
    if (isPolling.compareAndSet(false, true)) {
      schedule();
    }
  }

  private void run() {
    isPolling.set(false);
    if (poll.get() == Next.AGAIN && isPolling.compareAndSet(false, true)) {
      schedule();
    }
  }

  private synchronized void schedule() {
    if (executor == null) {
      isPolling.set(false);
      return;
    }
    try {
      executor.schedule(this::run, POLL_MILLIS, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      isPolling.set(false); // stopped concurrently: open elections are settled at shutdown
    }
  }

  synchronized void stop() {
    if (executor != null) {
      executor.shutdownNow();
      executor = null;
    }
  }

  /** Whether to poll again. */
  enum Next {
    AGAIN,
    DONE
  }
}
