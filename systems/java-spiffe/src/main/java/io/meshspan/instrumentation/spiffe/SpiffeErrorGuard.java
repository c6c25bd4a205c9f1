package io.meshspan.instrumentation.spiffe;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Keeps failures of the recording from the application. Recording reads the application's
 * exceptions, SVIDs and sources, whose code may throw.
 */
final class Recording {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.instrumentation.spiffe");

  private final AtomicBoolean isLogged = new AtomicBoolean();

  /** Runs code that only records; logs the first failure. */
  void run(Runnable recording) {
    try {
      recording.run();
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
