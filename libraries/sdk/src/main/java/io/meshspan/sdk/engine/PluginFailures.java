package io.meshspan.sdk.engine;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Logs the first exception of each sampler and processor. Exceptions never reach the application.
 * Thread-safe.
 */
final class PluginFailures {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");

  // By name: the plug-in's hashCode() may fail, too.
  private final Set<String> logged = ConcurrentHashMap.newKeySet();

  void add(Object plugin, Throwable failure) {
    String type = plugin.getClass().getName();
    if (logged.add(type)) {
      LOGGER.log(
          Level.WARNING,
          "{0} threw {1}. The application is not affected, but the span may be. Further failures"
              + " of this class are not logged.",
          new Object[] {type, describe(failure)});
    }
  }

  private static String describe(Throwable failure) {
    try {
      return failure.toString();
    } catch (Throwable e) {
      return failure.getClass().getName();
    }
  }
}
