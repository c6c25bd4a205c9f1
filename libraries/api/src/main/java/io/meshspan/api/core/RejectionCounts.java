package io.meshspan.api.core;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Counts rejections, and logs the first of each reason. Thread-safe. */
final class RejectionCounts {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.api");

  private final Map<Rejection, AtomicLong> counts = new EnumMap<>(Rejection.class);

  RejectionCounts() {
    // Filled here, so that the map is never modified concurrently.
    for (Rejection reason : Rejection.values()) {
      counts.put(reason, new AtomicLong());
    }
  }

  void add(Rejection reason, String where) {
    add(reason, where, null);
  }

  /** Logs the exception, too, if there is one. */
  void add(Rejection reason, String where, Throwable thrown) {
    if (counts.get(reason).getAndIncrement() == 0) {
      log(where + ": " + reason.meaning() + describe(thrown));
    }
  }

  private static String describe(Throwable thrown) {
    try {
      return thrown == null ? "" : " [" + thrown + "]";
    } catch (Throwable e) { // toString() may fail
      return " [" + thrown.getClass().getName() + "]";
    }
  }

  private static void log(String line) {
    try {
      LOGGER.log(Level.WARNING, "{0} (further ones are counted, not logged)", line);
    } catch (Throwable e) {
      // The application's log handler failed; the rejection is still counted.
      return;
    }
  }

  Map<Rejection, Long> snapshot() {
    Map<Rejection, Long> snapshot = new EnumMap<>(Rejection.class);
    counts.forEach(
        (reason, count) -> {
          if (count.get() > 0) {
            snapshot.put(reason, count.get());
          }
        });
    return Map.copyOf(snapshot);
  }
}
