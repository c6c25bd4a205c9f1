package io.meshspan.sdk.export;

import io.meshspan.sdk.threads.DaemonThreads;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A thread that writes spans to the spool while the exporters' threads wait for responses. */
final class SpoolWriter {
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final List<ExportWorker> workers;
  private final Thread thread;
  private volatile boolean isEnded;

  SpoolWriter(List<ExportWorker> workers) {
    this.workers = workers;
    this.thread = DaemonThreads.create("meshspan-spool", this::run);
  }

  void start() {
    thread.start();
  }

  private void run() {
    while (!isEnded) {
      DaemonThreads.park(INTERVAL_NANOS);
      for (ExportWorker worker : workers) {
        try {
          worker.saveOverdue();
        } catch (Throwable e) { // such as an OutOfMemoryError; the next round may succeed
          worker.log().failedUnexpectedly(e);
        }
      }
    }
  }

  void wake() {
    LockSupport.unpark(thread);
  }

  void end() {
    isEnded = true;
    wake();
  }
}
