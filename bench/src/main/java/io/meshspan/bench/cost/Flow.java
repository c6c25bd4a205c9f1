package io.meshspan.bench.cost;

import io.meshspan.backend.Backend;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Rates per second: acknowledged records or requests, and spans of the traced node. */
public record Flow(double operations, double spans) {
  /** Counts from one export to another, since spans arrive in batches. */
  public static Flow measure(Backend backend, LongSupplier acknowledged, Duration window)
      throws InterruptedException {
    long spans = awaitExport(backend);
    long operations = acknowledged.getAsLong();
    long start = System.nanoTime();
    TimeUnit.NANOSECONDS.sleep(window.toNanos());
    long spansAtEnd = awaitExport(backend);
    double seconds = (System.nanoTime() - start) / 1e9;
    return new Flow(
        (acknowledged.getAsLong() - operations) / seconds, (spansAtEnd - spans) / seconds);
  }

  private static long awaitExport(Backend backend) throws InterruptedException {
    long before = backend.spansReceived();
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (backend.spansReceived() == before) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("the node with the agent has sent no span for a minute");
      }
      TimeUnit.MILLISECONDS.sleep(10);
    }
    return backend.spansReceived();
  }
}
