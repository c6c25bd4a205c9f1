package io.meshspan.query.search;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.meshspan.model.Json;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.query.names.FamilyClassifier;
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
 * @param rootService of the earliest span without a parent; empty if that is missing
 * @param first the span that represents the trace: the request at or directly below the root, or
 *     the earliest span if there is no root
 * @param durationNanos from the earliest start to the latest end
 * @param families number of spans by family, sorted
 */
public record TraceSummary(
    TraceId traceId,
    Optional<String> rootService,
    Optional<String> rootName,
    Optional<String> rootOutcome,
    @JsonIgnore Span first,
    String firstService,
    String firstName,
    String family,
    TraceGroup group,
    @Json.UnixNano long start,
    long durationNanos,
    int spanCount,
    int errorCount,
    List<ServiceCount> services,
    Map<String, Integer> families) {

  public static TraceSummary of(Trace trace, FamilyClassifier classifier, OperationNames names) {
    Map<String, Integer> families = new TreeMap<>();
    int errors = 0;
    for (Span span : trace.spans()) {
      families.merge(classifier.of(span), 1, Integer::sum);
      errors += SpanOutcome.hasError(span) ? 1 : 0;
    }
    Optional<Span> root = trace.root();
    Span first = first(trace);
    return new TraceSummary(
        trace.id(),
        root.map(Span::service),
        root.map(Span::name),
        root.flatMap(TraceSummary::outcomeOf),
        first,
        first.service(),
        names.titleOf(first),
        classifier.of(first),
        TraceGroup.of(trace),
        trace.startEpochNanos(),
        trace.endEpochNanos() - trace.startEpochNanos(),
        trace.spans().size(),
        errors,
        ServiceCount.of(trace, SpanOutcome::hasError),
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

  /** By convention, the attribute with the result of an operation ends in {@code .outcome}. */
  private static Optional<String> outcomeOf(Span root) {
    return root.attributes().stream()
        .filter(attribute -> attribute.key().endsWith(".outcome"))
        .map(attribute -> attribute.value().text())
        .findFirst();
  }
}
