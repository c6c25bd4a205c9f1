package io.meshspan.api.core;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the tracing code of an instrumentation, so that nothing it throws reaches the application.
 * Each type of exception is logged once. Thread-safe.
 */
public final class ErrorGuard {
  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private final String library;

  /** Creates a guard, with the name that the traced library has in the log. */
  public ErrorGuard(String library) {
    this.library = library;
  }

  /** Runs the action. */
  public void run(Runnable action) {
    try {
      action.run();
    } catch (Throwable e) {
      failed(e);
    }
  }

  /** Returns the action's result, or the fallback if it fails. */
  public <T> T get(Callable<T> action, T fallback) {
    try {
      return action.call();
    } catch (Throwable e) {
      failed(e);
      return fallback;
    }
  }

  /** Reports a failure that the caller has caught. */
  public void failed(Throwable failure) {
    if (logged.add(failure.getClass().getName())) {
      String message =
          "Spans may be missing: tracing of "
              + library
              + " failed. This type of failure is logged once.";
      // Looked up late, because the lookup may initialize the application's logging.
      System.getLogger("io.meshspan").log(Level.WARNING, message, failure);
    }
  }
}
