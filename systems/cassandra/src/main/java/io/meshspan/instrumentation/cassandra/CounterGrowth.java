package io.meshspan.instrumentation.cassandra;

/** The growth of one of Cassandra's counters. What it had at the first reading does not count. */
final class CounterGrowth {
  private long latest = -1;
  private long growth;

  CounterGrowth update(long count) {
    growth += latest < 0 ? 0 : Math.max(0, count - latest);
    latest = count;
    return this;
  }

  boolean hasGrown() {
    return growth > 0;
  }

  /** Returns the growth since the previous call. */
  long take() {
    long taken = growth;
    growth = 0;
    return taken;
  }
}
