package io.meshspan.sdk;

import java.util.logging.Filter;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Prints Meshspan's log records to {@code System.err} during shutdown: the JDK's log manager
 * removes its handlers in a shutdown hook of its own, which runs concurrently.
 */
final class ShutdownLogHandler implements Filter {
  // A strong reference: the log manager would otherwise discard the logger with its filter.
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");

  private final Filter previous;

  private ShutdownLogHandler(Filter previous) {
    this.previous = previous;
  }

  /** Called by the shutdown hook. Only the JDK's own log manager needs this. */
  static void begin() {
    if (LogManager.getLogManager().getClass() == LogManager.class) {
      LOGGER.setFilter(new ShutdownLogHandler(LOGGER.getFilter()));
    }
  }

  @Override
  public boolean isLoggable(LogRecord line) {
    if (previous != null && !previous.isLoggable(line)) {
      return false;
    }
    System.err.print(new SimpleFormatter().format(line));
    return false; // a remaining handler would print it again
  }
}
