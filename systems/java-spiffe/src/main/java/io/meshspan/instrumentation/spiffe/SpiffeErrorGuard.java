package io.meshspan.instrumentation.spiffe;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Runs tracing code so that nothing it throws reaches the application. That code reads the
 * application's exceptions, SVIDs and sources, whose methods may throw.
 */
final class SpiffeErrorGuard {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.instrumentation.spiffe");

  private final AtomicBoolean isLogged = new AtomicBoolean();

  /** Only the first failure is logged. */
  void run(Runnable action) {
    try {
      action.run();
    } catch (Throwable e) {
      if (isLogged.compareAndSet(false, true)) {
        LOGGER.log(
            Level.WARNING,
            "Recording a SPIFFE span failed with {0}. The application is not affected. Further"
                + " failures are not logged.",
            e.getClass().getName());
      }
    }
  }
}
