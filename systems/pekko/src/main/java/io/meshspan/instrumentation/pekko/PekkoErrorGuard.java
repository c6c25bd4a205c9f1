package io.meshspan.instrumentation.pekko;

import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Runs tracing code so that its failures never reach Pekko, which exits the JVM on a {@link
 * LinkageError} in an actor. The first failure is logged. Only failures of the JVM itself, such as
 * an {@link OutOfMemoryError}, are rethrown. Thread-safe.
 */
final class PekkoErrorGuard {
  private static final String LOGGER = "io.meshspan.instrumentation.pekko.PekkoTracing";

  private final AtomicBoolean isLogged = new AtomicBoolean();

  void run(Runnable action) {
    try {
      action.run();
    } catch (Throwable e) {
      handle(e);
    }
  }

  /** Returns the result of an action, or the fallback if the action fails. */
  <T> T get(Supplier<T> action, T fallback) {
    try {
      return action.get();
    } catch (Throwable e) {
      handle(e);
      return fallback;
    }
  }

  private void handle(Throwable failure) {
    if (failure instanceof VirtualMachineError fatal && !(failure instanceof StackOverflowError)) {
      throw fatal;
    }
    if (failure instanceof InterruptedException) { // Scala throws it without declaring it
      Thread.currentThread().interrupt();
    }
    if (isLogged.compareAndSet(false, true)) {
      // Looked up lazily, because the lookup initializes the application's logging.
      System.getLogger(LOGGER)
          .log(
              Level.WARNING,
              "Tracing of Pekko failed, so spans may be missing. Further failures are not logged.",
              failure);
    }
  }
}
