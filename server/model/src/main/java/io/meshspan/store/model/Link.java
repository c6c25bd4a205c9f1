package io.meshspan.store.model;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * A link from a span to another one, of the same or another trace.
 *
 * @param traceState of the target, as in W3C Trace Context; "" for none
 * @param droppedAttributes how many the SDK dropped
 */
public record Link(
    TraceId traceId,
    SpanId spanId,
    String traceState,
    List<Attribute> attributes,
    int droppedAttributes) {
  public Link {
    requireNonNull(traceId, "traceId");
    requireNonNull(spanId, "spanId");
    requireNonNull(traceState, "traceState");
    attributes = List.copyOf(attributes);
  }

  /** A link without attributes. */
  public static Link to(TraceId traceId, SpanId spanId) {
    return new Link(traceId, spanId, "", List.of(), 0);
  }
}
