package io.meshspan.demo.load.mesh;

import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/** Schedules a rare value by the number of spans, independent of how frequent scenarios are. */
final class RareValueSchedule {
  private final SplittableRandom random;
  private final LongSupplier spans;
  private long next;

  RareValueSchedule(long seed, LongSupplier spans) {
    this.random = new SplittableRandom(seed);
    this.spans = spans;
    this.next = random.nextLong(RareValues.SPANS_APART);
  }

  /** Whether the value is due. If so, schedules the next one. */
  boolean isDue() {
    long now = spans.getAsLong();
    if (now < next) {
      return false;
    }
    next = now + RareValues.SPANS_APART / 2 + random.nextLong(RareValues.SPANS_APART);
    return true;
  }
}
