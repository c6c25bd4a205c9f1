package io.meshspan.instrumentation.ratis;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs tracing code so that nothing it throws reaches Ratis. The first failure is logged.
 * Thread-safe.
 */
final class RatisErrorGuard {
  private final AtomicBoolean isLogged = new AtomicBoolean();
  private final String warning;

  RatisErrorGuard() {
    this("Raft spans may be missing: tracing of Ratis failed.");
  }

  RatisErrorGuard(String warning) {
    this.warning = warning;
  }

  /** Looked up lazily, because the lookup may initialize the application's logging. */
  static Logger logger() {
    return System.getLogger("io.meshspan.instrumentation.ratis.RatisTracing");
  }

  void run(Callback action) {
    try {
      action.run();
    } catch (Throwable e) {
      failed(e);
    }
  }

  /** Returns the fallback if the action fails. */
  <T> T get(Callable<T> action, T fallback) {
    try {
      return action.call();
    } catch (Throwable e) {
      failed(e);
      return fallback;
    }
  }

  private void failed(Throwable failure) {
    if (isLogged.compareAndSet(false, true)) {
      logger().log(Level.WARNING, warning + " Later failures are not logged.", failure);
    }
  }

  @FunctionalInterface
  interface Callback {
    void run() throws Exception;
  }
}
