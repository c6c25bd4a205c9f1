package io.meshspan.diagnosis.contact;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.util.Optional;

/**
 * What is kept of a span while it waits for its parent.
 *
 * @param parent the id under which the parent is in {@link RecentSpans}
 * @param isHop whether it is a message that crossed one link
 * @param isLinked whether the parent is in another trace
 */
public record Child(
    long parent,
    Node node,
    TraceId trace,
    SpanId id,
    String name,
    SpanKind kind,
    long start,
    long duration,
    long arrivedAt,
    boolean isHop,
    boolean isLinked) {
  public SpanRef ref() {
    return new SpanRef(trace, Optional.of(id), name, node.name(), duration);
  }
}
