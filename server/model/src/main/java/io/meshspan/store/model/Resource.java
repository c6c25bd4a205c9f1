package io.meshspan.store.model;

import java.util.List;
import java.util.Optional;

/**
 * The attributes of the process that sent a span. Immutable. Many spans share one resource, so what
 * is derived from it is computed once.
 */
public final class Resource {
  /** The service of resources without a {@code service.name}. */
  public static final String UNKNOWN_SERVICE = "unknown_service";

  private final List<Attribute> attributes;
  private final String service;
  private final long heapUsage;
  private final int hash;

  public Resource(List<Attribute> attributes) {
    this.attributes = List.copyOf(attributes);
    this.service = text("service.name").filter(name -> !name.isEmpty()).orElse(UNKNOWN_SERVICE);
    this.heapUsage = SpanHeapUsage.of(this.attributes);
    this.hash = this.attributes.hashCode();
  }

  public static Resource ofService(String name) {
    return new Resource(List.of(Attribute.of("service.name", name)));
  }

  public List<Attribute> attributes() {
    return attributes;
  }

  /** The {@code service.name}, or {@link #UNKNOWN_SERVICE}. */
  public String service() {
    return service;
  }

  /** The text of the first attribute with this key. */
  public Optional<String> text(String key) {
    return Attribute.text(attributes, key);
  }

  long heapUsage() {
    return heapUsage;
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof Resource that
            && hash == that.hash
            && attributes.equals(that.attributes));
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public String toString() {
    return "Resource[attributes=" + attributes + "]";
  }
}
