package io.meshspan.bench.cassandra;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for a state of the cluster or the backend. */
final class Poll {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private Poll() {}

  /** Returns whether the condition became true in time. */
  static boolean within(Duration limit, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(500);
    }
    return true;
  }

  /** Throws unless the condition becomes true within three minutes. */
  static void until(String description, Callable<Boolean> condition) throws Exception {
    if (!within(TIMEOUT, condition)) {
      throw new TimeoutException("timed out waiting until " + description);
    }
  }
}
