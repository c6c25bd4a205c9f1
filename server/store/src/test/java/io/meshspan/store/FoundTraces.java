package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.Trace;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a search.
 *
 * @param traces complete traces, newest first
 */
public record FoundTraces(List<Trace> traces, Coverage coverage) {
  public FoundTraces {
    traces = List.copyOf(traces);
    requireNonNull(coverage, "coverage");
  }

  /** Scans a store up to the query's limit. */
  public static FoundTraces search(SpanStore store, TraceQuery query) {
    List<Trace> found = new ArrayList<>();
    store.scan(
        new TraceFilter(query.range(), query.predicate()),
        trace -> {
          found.add(trace);
          return found.size() > query.limit() ? TraceVisitor.Next.STOP : TraceVisitor.Next.CONTINUE;
        });
    return found.size() > query.limit()
        ? new FoundTraces(found.subList(0, query.limit()), Coverage.LIMITED)
        : new FoundTraces(found, Coverage.COMPLETE);
  }

  public enum Coverage {
    /** No other trace matches. */
    COMPLETE,
    /** At least one more trace matches than the limit allows. */
    LIMITED
  }
}
