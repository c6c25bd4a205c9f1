package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.model.names.AttributeNames;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * A span link, found by its target.
 *
 * @param targetTrace the trace that the link points to
 * @param target the span that the link points to
 * @param name the name of the linking span
 * @param service the service of the linking span
 * @param nodeId the linking span's attribute {@code mesh.node.id}; "" if it has none
 */
public record IncomingLink(
    TraceId targetTrace,
    SpanId target,
    TraceId traceId,
    SpanId spanId,
    String name,
    String service,
    String nodeId) {
  /** Sorts by target span, then by linking span. */
  public static final Comparator<IncomingLink> ORDER =
      Comparator.<IncomingLink>comparingLong(link -> link.target().bits())
          .thenComparing(link -> link.traceId().hex())
          .thenComparing(link -> link.spanId().bits())
          .thenComparing(IncomingLink::name)
          .thenComparing(IncomingLink::service);

  public IncomingLink {
    requireNonNull(targetTrace, "targetTrace");
    requireNonNull(target, "target");
    requireNonNull(traceId, "traceId");
    requireNonNull(spanId, "spanId");
    requireNonNull(name, "name");
    requireNonNull(service, "service");
    requireNonNull(nodeId, "nodeId");
  }

  public static IncomingLink of(Span span, Link link) {
    String nodeId = Attribute.text(span.attributes(), AttributeNames.MESH_NODE_ID).orElse("");
    return new IncomingLink(
        link.traceId(),
        link.spanId(),
        span.traceId(),
        span.spanId(),
        span.name(),
        span.service(),
        nodeId);
  }

  /** The links of a span to these traces. */
  public static List<IncomingLink> of(Span span, Set<TraceId> traces) {
    return span.links().stream()
        .filter(link -> traces.contains(link.traceId()))
        .map(link -> of(span, link))
        .toList();
  }

  /** The same link with another target. */
  public IncomingLink to(TraceId otherTrace, SpanId otherTarget) {
    return new IncomingLink(otherTrace, otherTarget, traceId, spanId, name, service, nodeId);
  }
}
