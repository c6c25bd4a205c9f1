package io.meshspan.mesh.learning;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The errors of the latest forecasts, and of the moving average for the same moments. Thread-safe.
 */
final class ForecastErrors {
  /** About a minute: two probes a second over two or three links. */
  private static final int CAPACITY = 240;

  private final Deque<Errors> latest = new ArrayDeque<>();

  private record Errors(double learnt, double average) {}

  synchronized void add(double learnt, double average) {
    if (latest.size() == CAPACITY) {
      latest.removeFirst();
    }
    latest.addLast(new Errors(learnt, average));
  }

  synchronized ForecastError mean() {
    return new ForecastError(
        latest.size(),
        latest.stream().mapToDouble(Errors::learnt).average().orElse(0),
        latest.stream().mapToDouble(Errors::average).average().orElse(0));
  }
}
