package io.meshspan.api.catalog;

import io.opentelemetry.api.trace.SpanKind;
import java.util.List;

/**
 * An operation with a typed span.
 *
 * @param name the span's name, for example {@code raft.leader_election}
 * @param family the family's ID, for example {@code raft}
 * @param familyMethod the method of {@code Meshspan} that returns the family; empty unless it is
 *     built in
 * @param method the family's method that starts the span, with the required attributes in order
 * @param brief a one-sentence description
 * @param kinds the supported span kinds; the first is the default
 * @param required its required attributes, in the order of the method's parameters
 * @param optional its optional attributes, each with a setter
 * @param events its events
 */
public record SpanDescription(
    String name,
    String family,
    String familyMethod,
    String method,
    String brief,
    List<SpanKind> kinds,
    List<AttributeDescription> required,
    List<AttributeDescription> optional,
    List<EventDescription> events) {
  public SpanDescription {
    kinds = List.copyOf(kinds);
    required = List.copyOf(required);
    optional = List.copyOf(optional);
    events = List.copyOf(events);
  }
}
