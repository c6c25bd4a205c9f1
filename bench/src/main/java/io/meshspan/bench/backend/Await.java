package io.meshspan.bench.backend;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waits for the background work of a backend. */
final class Await {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private Await() {}

  interface Condition {
    boolean test() throws IOException, InterruptedException;
  }

  /** Throws an {@link IOException} that starts with {@code failure} after two minutes. */
  static void until(String failure, Condition condition) throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (!condition.test()) {
      if (System.nanoTime() - start > LIMIT.toNanos()) {
        throw new IOException(failure + " within " + LIMIT.toSeconds() + " s");
      }
      TimeUnit.MILLISECONDS.sleep(200);
    }
  }
}
