package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.Trace;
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

  public enum Coverage {
    /** No other trace matches. */
    COMPLETE,
    /** At least one more trace matches than the limit allows. */
    LIMITED
  }
}
