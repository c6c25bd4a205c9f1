package io.meshspan.store.memory;

import io.meshspan.store.TimeRange;
import io.meshspan.store.TracePosition;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanHeapUsage;
import io.meshspan.store.model.SpanVersions;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;

/** An immutable version of a trace. Each batch creates a new one. */
final class StoredTrace {
  private static final long TRACE_OVERHEAD_BYTES = 400;

  private final Trace trace;
  private final long latestStart;
  private final long heapBytes;

  private StoredTrace(TraceId id, List<Span> spans, long heapBytes) {
    spans.sort(Trace.BY_START);
    this.trace = new Trace(id, spans);
    this.latestStart = spans.get(spans.size() - 1).startEpochNanos();
    this.heapBytes = heapBytes;
  }

  static StoredTrace of(TraceId id, List<Span> spans) {
    return new StoredTrace(id, new ArrayList<>(spans), TRACE_OVERHEAD_BYTES + heapBytes(spans));
  }

  StoredTrace with(List<Span> added, List<Span> replaced) {
    List<Span> all = new ArrayList<>(trace.spans().size() + added.size());
    all.addAll(trace.spans());
    all.addAll(added);
    if (!replaced.isEmpty()) {
      SpanVersions.removeReplaced(all);
    }
    return new StoredTrace(trace.id(), all, heapBytes + heapBytes(added) - heapBytes(replaced));
  }

  private static long heapBytes(List<Span> spans) {
    return spans.stream()
        .mapToLong(span -> SpanHeapUsage.of(span) - SpanHeapUsage.ofShared(span))
        .sum();
  }

  Trace trace() {
    return trace;
  }

  TracePosition position() {
    return new TracePosition(trace.startEpochNanos(), trace.id());
  }

  /** The estimated heap usage in bytes, without resources and scopes. */
  long heapBytes() {
    return heapBytes;
  }

  boolean mayHaveSpanIn(TimeRange range) {
    return latestStart >= range.startEpochNanos()
        && trace.startEpochNanos() <= range.endEpochNanos();
  }
}
