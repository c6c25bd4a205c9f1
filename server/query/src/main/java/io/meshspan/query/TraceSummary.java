package io.meshspan.query;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A trace without its spans.
 *
 * @param root the earliest span without a parent; empty if it is missing
 * @param first the span that represents the trace: the request at or directly below the root, or
 *     the earliest span if there is no root
 * @param durationNanos from the earliest start to the latest end
 * @param families number of spans by family, sorted
 */
public record TraceSummary(
    TraceId id,
    Optional<Span> root,
    Span first,
    TraceGroup group,
    long startEpochNanos,
    long durationNanos,
    int spans,
    int errors,
    List<ServiceCount> services,
    Map<String, Integer> families) {

  public static TraceSummary of(Trace trace) {
    Map<String, Integer> families = new TreeMap<>();
    int errors = 0;
    for (Span span : trace.spans()) {
      families.merge(FamilyClassifier.of(span), 1, Integer::sum);
      errors += span.failed() ? 1 : 0;
    }
    return new TraceSummary(
        trace.id(),
        trace.root(),
        first(trace),
        TraceGroup.of(trace),
        trace.startEpochNanos(),
        trace.endEpochNanos() - trace.startEpochNanos(),
        trace.spans().size(),
        errors,
        ServiceCount.of(trace),
        families);
  }

  /** The span that represents the trace, see {@link #first()}. */
  public static Span first(Trace trace) {
    return trace.root().map(root -> requestBelow(root, trace)).orElse(trace.spans().get(0));
  }

  /**
   * Some servers record filters around the request handler, so that the request is a child of the
   * root.
   */
  private static Span requestBelow(Span root, Trace trace) {
    if (root.kind() != SpanKind.INTERNAL && root.kind() != SpanKind.UNSPECIFIED) {
      return root;
    }
    for (Span span : trace.spans()) {
      if (span.kind() == SpanKind.SERVER
          && span.parent().equals(Optional.of(root.spanId()))
          && span.resource().equals(root.resource())) {
        return span;
      }
    }
    return root;
  }
}
