package io.meshspan.bench.kafka;

import java.time.Duration;

/**
 * How long the benchmark measures.
 *
 * @param starts how often a broker starts with the agent, and as often without
 * @param maxWarmUp after which a round begins even if the JIT compilers are still busy
 * @param window of a round
 * @param spanWindow of the other counts of spans
 */
record Schedule(int starts, int rounds, Duration maxWarmUp, Duration window, Duration spanWindow) {
  static final Schedule FULL =
      new Schedule(3, 3, Duration.ofSeconds(60), Duration.ofSeconds(25), Duration.ofSeconds(12));
  static final Schedule QUICK =
      new Schedule(1, 1, Duration.ofSeconds(20), Duration.ofSeconds(10), Duration.ofSeconds(6));
}
