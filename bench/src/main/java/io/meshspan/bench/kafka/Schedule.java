package io.meshspan.bench.kafka;

import java.time.Duration;

/**
 * How long the benchmark measures the standard load.
 *
 * @param starts how often a broker starts with the agent, and as often without
 * @param early a round's first measurement, while the JIT compilers are busy
 * @param late its second one, after the warm-up
 * @param spans the other counts of spans, which start earlier once the load is reached
 */
record Schedule(int starts, Window early, Window late, Window spans) {
  static Schedule of(boolean isQuick, Window late) {
    return isQuick
        ? new Schedule(1, Window.of(10, 5), late, Window.of(6, 6))
        : new Schedule(3, Window.of(60, 25), late, Window.of(60, 20));
  }

  /** A measurement, which starts this long after its load. */
  record Window(Duration start, Duration length) {
    static Window of(int startSeconds, int lengthSeconds) {
      return new Window(Duration.ofSeconds(startSeconds), Duration.ofSeconds(lengthSeconds));
    }

    Duration end() {
      return start.plus(length);
    }
  }
}
