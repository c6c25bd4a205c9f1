package io.meshspan.store;

import io.meshspan.store.TraceVisitor.Next;

/** Receives the counts of {@link SpanStore#count}, on the thread that queries the store. */
@FunctionalInterface
public interface SpanCountObserver {
  /**
   * Receives some spans of one step.
   *
   * @param epochNanos a time in that step, at or near their starts
   * @param spans 0 if the call only lets the observer stop the count; the time is then unspecified
   */
  Next accept(long epochNanos, long spans);

  /** Returns an observer that reports each span to this one. */
  default SpanObserver ofSingleSpans() {
    return SpanObserver.asLongAs(
        () -> accept(0, 0) == Next.CONTINUE, span -> accept(span.startEpochNanos(), 1));
  }
}
