package io.meshspan.bench.process;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waits for a state of a cluster or a backend. */
public final class Poll {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private Poll() {}

  /** The state to wait for. */
  public interface Condition {
    boolean test() throws IOException, InterruptedException;
  }

  /** Returns whether the condition became true in time. */
  public static boolean within(Duration limit, Condition condition)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.test()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(500);
    }
    return true;
  }

  /** Throws unless the condition becomes true within three minutes. */
  public static void until(String description, Condition condition)
      throws IOException, InterruptedException {
    if (!within(TIMEOUT, condition)) {
      throw new IOException("timed out waiting until " + description);
    }
  }
}
