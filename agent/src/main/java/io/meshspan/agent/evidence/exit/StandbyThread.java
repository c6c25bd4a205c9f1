package io.meshspan.agent.evidence.exit;

import io.meshspan.sdk.threads.DaemonThreads;
import java.util.concurrent.locks.LockSupport;

/** A thread that waits to run a single task, since the process may be unable to start one later. */
final class StandbyThread implements Runnable {
  /** Short against the milliseconds of a halt. Unlike a monitor, polling waits for no thread. */
  static final long POLL_NANOS = 250_000;

  private final Runnable task;
  private final Thread thread;
  private volatile boolean isStarted;
  private volatile boolean isCancelled;

  StandbyThread(String name, Runnable task) {
    this.task = task;
    thread = DaemonThreads.create(name, this);
    thread.start();
  }

  @Override
  public void run() {
    try {
      while (!isStarted && !isCancelled) {
        DaemonThreads.park(Long.MAX_VALUE);
      }
      if (isStarted) {
        task.run();
      }
    } catch (Throwable e) {
      // The process is ending, and its output must not change.
    }
  }

  /** Runs the task. Idempotent. */
  void start() {
    isStarted = true;
    LockSupport.unpark(thread);
  }

  void cancel() {
    isCancelled = true;
    LockSupport.unpark(thread);
  }

  boolean isAlive() {
    return thread.isAlive();
  }

  /**
   * Waits briefly on a thread of the application, and returns and clears its interrupt. A virtual
   * thread spins, since it might never get a carrier again.
   */
  static boolean pause() {
    if (Thread.currentThread().getClass() != Thread.class
        && Thread.currentThread().getClass().getName().endsWith(".VirtualThread")) {
      Thread.onSpinWait();
    } else {
      LockSupport.parkNanos(POLL_NANOS);
    }
    return Thread.interrupted();
  }
}
