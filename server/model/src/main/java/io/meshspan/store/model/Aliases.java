package io.meshspan.store.model;

import java.util.Optional;

/**
 * Recognizes the links of the API's {@code SpanAlias}. An alias is a trace ID without a trace. One
 * span declares it with a link, and other spans refer to that span by links with the same trace ID.
 */
public final class Aliases {
  /** The span ID of a link that declares an alias. */
  public static final SpanId DECLARATION = new SpanId(0x6d6573686e616d65L);

  /** The span ID of a link that refers to the span with an alias. */
  public static final SpanId REFERENCE = new SpanId(0x6d6573687370616eL);

  private Aliases() {}

  public static boolean isAlias(Link link) {
    return link.spanId().equals(DECLARATION) || link.spanId().equals(REFERENCE);
  }

  /** The alias that a span declares with its first link. */
  public static Optional<TraceId> declaredBy(Span span) {
    return !span.links().isEmpty() && span.links().get(0).spanId().equals(DECLARATION)
        ? Optional.of(span.links().get(0).traceId())
        : Optional.empty();
  }
}
