package io.meshspan.query.search;

import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.util.Set;

/** The sections of a list of traces. */
public enum TraceGroup {
  /** A trace with several spans, or with a single span of a request. */
  REQUEST,
  /** A single span that is not a request, such as a Raft heartbeat. */
  SINGLE,
  /** A connection that stays open, such as a watch. Its duration has no meaning. */
  STREAM;

  private static final Set<String> REQUESTS = Set.of("http", "rpc", "db", "messaging");

  static TraceGroup of(Trace trace) {
    Span first = TraceSummary.first(trace);
    if (StreamingSpans.isStream(first)) {
      return STREAM;
    }
    boolean isRequest =
        trace.spans().size() > 1 || REQUESTS.contains(FamilyClassifier.BUILT_IN.of(first));
    return isRequest ? REQUEST : SINGLE;
  }
}
