package io.meshspan.instrumentation.common.server;

/** Says when a periodic report is due. Not thread-safe. */
public final class Interval {
  private final long nanos;
  private long dueAt;
  private boolean hasStarted;

  public Interval(long nanos) {
    this.nanos = nanos;
  }

  /** Returns true at the first call, then once per interval. Tolerates a round that is early. */
  public boolean isDue(long now) {
    if (hasStarted && now - dueAt < 0) {
      return false;
    }
    hasStarted = true;
    dueAt = now + nanos - SpanReporter.ROUND / 2;
    return true;
  }
}
