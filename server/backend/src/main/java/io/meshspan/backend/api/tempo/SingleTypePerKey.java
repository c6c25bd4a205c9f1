package io.meshspan.backend.api.tempo;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives all values of a key the type of the first one: later values of another type become text.
 * Clients show each key as a column.
 */
final class SingleTypePerKey {
  private final Map<String, Class<?>> types = new HashMap<>();

  List<Attribute> of(List<Attribute> attributes) {
    return attributes.stream().map(this::of).toList();
  }

  private Attribute of(Attribute attribute) {
    AttributeValue value = attribute.value();
    return types.computeIfAbsent(attribute.key(), any -> value.getClass()).isInstance(value)
        ? attribute
        : Attribute.of(attribute.key(), value.text());
  }
}
