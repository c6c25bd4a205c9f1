package io.meshspan.store.model;

import java.util.List;
import java.util.Optional;

/** The attributes of the process that sent a span. */
public record Resource(List<Attribute> attributes) {
  /** The service of resources without a {@code service.name}. */
  public static final String UNKNOWN_SERVICE = "unknown_service";

  public Resource {
    attributes = List.copyOf(attributes);
  }

  public static Resource ofService(String name) {
    return new Resource(List.of(Attribute.of("service.name", name)));
  }

  /** The {@code service.name}, or {@link #UNKNOWN_SERVICE}. */
  public String service() {
    return text("service.name").filter(name -> !name.isEmpty()).orElse(UNKNOWN_SERVICE);
  }

  /** The text of the first attribute with this key. */
  public Optional<String> text(String key) {
    for (Attribute attribute : attributes) {
      if (attribute.key().equals(key)) {
        return Optional.of(attribute.value().text());
      }
    }
    return Optional.empty();
  }
}
