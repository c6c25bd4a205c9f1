package io.meshspan.query;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.SpanStore;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.Optional;

/**
 * Keeps selected traces when the store deletes them. Rejects new traces when it is full.
 * Thread-safe.
 */
public final class TraceArchive {
  private final SpanStore store;
  private final long maxSpans;

  /**
   * Creates an archive in a store, which the caller closes.
   *
   * @param maxSpans capacity of the store
   */
  public TraceArchive(SpanStore store, long maxSpans) {
    this.store = store;
    this.maxSpans = maxSpans;
  }

  public enum Outcome {
    KEPT,
    /** The archive has no space for the trace. */
    FULL
  }

  // Synchronized, since the check must include concurrent writes.
  synchronized Outcome keep(Trace trace) {
    if (store.counts().spans() + trace.spans().size() > maxSpans) {
      return Outcome.FULL;
    }
    AppendOutcome outcome = store.append(trace.spans());
    return outcome instanceof AppendOutcome.Stored ? Outcome.KEPT : Outcome.FULL;
  }

  Optional<Trace> trace(TraceId id) {
    return store.trace(id);
  }
}
