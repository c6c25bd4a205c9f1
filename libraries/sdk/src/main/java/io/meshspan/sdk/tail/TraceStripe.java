package io.meshspan.sdk.tail;

import io.meshspan.sdk.sampling.RejectionThreshold;
import io.meshspan.sdk.sampling.SamplingState;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.trace.ReadableSpan;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A partition of the traces by trace ID: the undecided ones, oldest first, and recent positive
 * decisions for late spans. Thread-safe; locks are held briefly, and never while spans are passed
 * on.
 */
final class TraceStripe {
  private static final int MAX_DECISIONS = 1_024;
  private static final int MAX_OPEN = 4_096;

  private final RejectionThreshold ofOthers;
  private final Map<String, PendingTrace> open = new LinkedHashMap<>();
  private final Map<String, RejectionThreshold> keptTraces =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, RejectionThreshold> eldest) {
          return size() > MAX_DECISIONS;
        }
      };

  /** Spans with the threshold by which they are kept; empty if they are dropped. */
  record Decision(List<ReadableSpan> spans, Optional<RejectionThreshold> threshold) {
    static final Decision PENDING = new Decision(List.of(), Optional.empty());
  }

  /** Other traces, which no rule keeps, have this threshold. */
  TraceStripe(RejectionThreshold ofOthers) {
    this.ofOthers = ofOthers;
  }

  synchronized void started(String traceId, long now) {
    PendingTrace trace = open.get(traceId);
    if (trace == null) {
      trace = new PendingTrace(traceId, now);
      open.put(traceId, trace);
      evictWithoutEndedSpans();
    }
    trace.started();
  }

  synchronized Decision ended(String traceId, ReadableSpan span, boolean isReason) {
    PendingTrace trace = open.get(traceId);
    if (trace == null) { // already decided
      return decide(traceId, List.of(span), isReason);
    }
    trace.ended(span, isReason);
    return trace.hasEnded() ? decide(open.remove(traceId)) : Decision.PENDING;
  }

  /** Decides the oldest trace with ended spans, if there is one. */
  synchronized Decision decideOldest() {
    for (Iterator<PendingTrace> traces = open.values().iterator(); traces.hasNext(); ) {
      PendingTrace oldest = traces.next();
      if (!oldest.spans().isEmpty()) {
        traces.remove();
        return decide(oldest);
      }
    }
    return Decision.PENDING;
  }

  synchronized List<Decision> decideUntil(long moment) {
    List<Decision> decisions = new ArrayList<>();
    for (Iterator<PendingTrace> traces = open.values().iterator(); traces.hasNext(); ) {
      PendingTrace oldest = traces.next();
      if (oldest.since() - moment > 0) {
        break;
      }
      if (!oldest.spans().isEmpty()) {
        traces.remove();
        decisions.add(decide(oldest));
      }
    }
    return decisions;
  }

  /** Bounds the memory of traces whose spans never end. */
  private void evictWithoutEndedSpans() {
    if (open.size() > MAX_OPEN) {
      Iterator<PendingTrace> traces = open.values().iterator();
      while (traces.hasNext()) {
        if (traces.next().spans().isEmpty()) {
          traces.remove();
          return;
        }
      }
    }
  }

  private Decision decide(PendingTrace trace) {
    return decide(trace.traceId(), trace.spans(), trace.isKept());
  }

  /** A trace that a rule keeps has threshold 0: it only represents itself. */
  private Decision decide(String traceId, List<ReadableSpan> spans, boolean isKept) {
    RejectionThreshold threshold =
        isKept ? RejectionThreshold.KEEPS_ALL : keptTraces.getOrDefault(traceId, ofOthers);
    TraceState state = spans.get(0).getSpanContext().getTraceState();
    boolean isSampled =
        keptTraces.containsKey(traceId)
            || threshold.keeps(SamplingState.randomness(state, traceId));
    if (!isSampled) {
      return new Decision(spans, Optional.empty());
    }
    keptTraces.put(traceId, threshold);
    return new Decision(spans, Optional.of(threshold));
  }
}
