package io.meshspan.mesh.learning;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The round-trip times of one link during the last day. Not thread-safe. */
final class LinkHistory {
  /** The number of inputs of a model. */
  static final int INPUTS = 8;

  private static final int MIN_MEASUREMENTS = 8;
  private static final int TREND_LENGTH = 4;
  private static final double MIN_SPREAD_MILLIS = 0.5;

  /** Inputs are clipped to this many spreads. */
  private static final double MAX_SPREADS = 4;

  private final Deque<Measured> measured = new ArrayDeque<>();
  private final long dayMillis;

  private record Measured(long atMillis, double millis, double averageMillis) {}

  /**
   * @param day period after which delays repeat
   */
  LinkHistory(Duration day) {
    this.dayMillis = day.toMillis();
  }

  void add(long atMillis, double millis, double averageMillis) {
    measured.addLast(new Measured(atMillis, millis, averageMillis));
    while (measured.getFirst().atMillis() <= atMillis - dayMillis) {
      measured.removeFirst();
    }
  }

  /**
   * The model's inputs for a forecast; empty if there are too few measurements.
   *
   * @param whenMillis the moment to forecast, in epoch milliseconds
   */
  Optional<LinkState> stateFor(long whenMillis) {
    if (measured.size() < MIN_MEASUREMENTS) {
      return Optional.empty();
    }
    double[] sorted = measured.stream().mapToDouble(Measured::millis).sorted().toArray();
    double median = sorted[sorted.length / 2];
    // Quantiles, since single probes take a hundred times as long on a busy machine.
    double spread =
        Math.max(MIN_SPREAD_MILLIS, (quantile(sorted, 0.9) - quantile(sorted, 0.1)) / 2);
    Measured last = measured.getLast();
    double average = last.averageMillis();
    double time = 2 * Math.PI * (whenMillis % dayMillis) / dayMillis;
    return Optional.of(
        new LinkState(
            Vector.of(
                1,
                Math.sin(time),
                Math.cos(time),
                Math.sin(2 * time),
                Math.cos(2 * time),
                clip((last.millis() - average) / spread),
                clip((average - median) / spread),
                clip((average - averageBefore()) / spread)),
            average,
            spread));
  }

  private static double quantile(double[] sorted, double share) {
    return sorted[(int) Math.round(share * (sorted.length - 1))];
  }

  private double averageBefore() {
    var latestFirst = measured.descendingIterator();
    for (int i = 0; i < TREND_LENGTH; i++) {
      latestFirst.next();
    }
    return latestFirst.next().averageMillis();
  }

  private static double clip(double spreads) {
    return Math.max(-MAX_SPREADS, Math.min(MAX_SPREADS, spreads));
  }
}
