package io.meshspan.query.heatmap;

import io.meshspan.query.limits.Completeness;
import io.meshspan.query.search.TraceLimit;
import io.meshspan.query.search.TraceReader;
import io.meshspan.query.search.TraceSearch;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import java.io.IOException;

/** A search that ranks all traces of a range by their slowest matching span. It never samples. */
public final class SlowestTraces {
  private SlowestTraces() {}

  /**
   * Passes traces to the reader, slowest first.
   *
   * @param candidates the most traces that {@code limit} sees before it stops the search
   */
  public static Completeness search(
      MatchingSpans spans, int candidates, TraceLimit limit, TraceReader reader)
      throws IOException {
    TopTraces slowest = new TopTraces(candidates);
    boolean isComplete =
        spans.observeSlowest(
            candidates,
            span -> {
              if (slowest.accepts(span.durationNanos())) {
                slowest.offer(span.durationNanos(), span.traceId());
              }
            });
    TraceSearch search = new TraceSearch(limit, reader, spans.deadlineOfPass());
    TraceVisitor inTime =
        TraceVisitor.asLongAs(
            () -> search.onIdle() == Next.CONTINUE,
            trace -> search.visit(trace) == Next.STOP ? Next.STOP : search.onIdle());
    Completeness read = search.run(() -> spans.queries().traces(slowest.highestFirst(), inTime));
    return isComplete ? read : Completeness.OUT_OF_TIME;
  }
}
