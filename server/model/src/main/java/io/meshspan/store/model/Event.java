package io.meshspan.store.model;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * An event of a span.
 *
 * @param epochNanos nanoseconds since 1970
 * @param droppedAttributes how many its SDK dropped
 */
public record Event(
    String name, long epochNanos, List<Attribute> attributes, int droppedAttributes) {
  public Event {
    requireNonNull(name, "name");
    attributes = List.copyOf(attributes);
  }
}
