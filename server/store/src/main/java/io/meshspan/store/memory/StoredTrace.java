package io.meshspan.store.memory;

import io.meshspan.store.TimeRange;
import io.meshspan.store.TracePosition;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** An immutable version of a trace. Each batch creates a new one. */
final class StoredTrace {
  static final long OVERHEAD_BYTES = 400;

  private final Trace trace;
  private final long latestStart;

  private StoredTrace(TraceId id, List<Span> spans) {
    spans.sort(Trace.BY_START);
    this.trace = new Trace(id, spans);
    this.latestStart = spans.get(spans.size() - 1).startEpochNanos();
  }

  static StoredTrace of(TraceId id, List<Span> spans) {
    return new StoredTrace(id, new ArrayList<>(spans));
  }

  /** Returns null if no span is left. */
  StoredTrace with(List<Span> added, List<Span> removed) {
    List<Span> all = new ArrayList<>(trace.spans().size() + added.size());
    all.addAll(trace.spans());
    all.addAll(added);
    if (!removed.isEmpty()) {
      Set<Span> instances = Collections.newSetFromMap(new IdentityHashMap<>(removed.size()));
      instances.addAll(removed);
      all.removeIf(instances::contains);
    }
    return all.isEmpty() ? null : new StoredTrace(trace.id(), all);
  }

  Trace trace() {
    return trace;
  }

  TracePosition position() {
    return new TracePosition(trace.startEpochNanos(), trace.id());
  }

  boolean mayHaveSpanIn(TimeRange range) {
    return latestStart >= range.startEpochNanos()
        && trace.startEpochNanos() <= range.endEpochNanos();
  }
}
