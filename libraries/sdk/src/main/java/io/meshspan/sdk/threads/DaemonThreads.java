package io.meshspan.sdk.threads;

import java.util.concurrent.locks.LockSupport;

/** Threads that neither keep the JVM alive nor hold on to the application's objects. */
public final class DaemonThreads {
  private DaemonThreads() {}

  /**
   * Creates a thread without starting it. It inherits neither the caller's thread-local values nor
   * its context class loader, which may be that of an application that is undeployed later.
   */
  public static Thread create(String name, Runnable task) {
    Thread thread = new Thread(null, task, name, 0, /* inheritThreadLocals= */ false);
    thread.setDaemon(true);
    thread.setContextClassLoader(DaemonThreads.class.getClassLoader());
    return thread;
  }

  /**
   * Waits until the time has passed or the thread is unparked. Discards an interrupt, such as one
   * for a whole thread group: every later wait would end at once, and the thread would use a core.
   */
  public static void park(long nanos) {
    LockSupport.parkNanos(nanos);
    var unused = Thread.interrupted();
  }
}
