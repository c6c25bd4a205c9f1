package io.meshspan.store.model;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * The instrumentation scope of a span.
 *
 * @param name "" if unknown
 * @param version "" if unknown
 */
public record Scope(String name, String version, List<Attribute> attributes) {
  public static final Scope UNKNOWN = new Scope("", "", List.of());

  public Scope {
    requireNonNull(name, "name");
    requireNonNull(version, "version");
    attributes = List.copyOf(attributes);
  }
}
