package io.meshspan.store.model;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;

/**
 * A key and its value.
 *
 * @param key unchanged; may be empty
 */
public record Attribute(String key, AttributeValue value) {
  public Attribute {
    requireNonNull(key, "key");
    requireNonNull(value, "value");
  }

  public static Attribute of(String key, String value) {
    return new Attribute(key, new AttributeValue.StringValue(value));
  }

  public static Attribute of(String key, long value) {
    return new Attribute(key, new AttributeValue.LongValue(value));
  }

  /** The value of the first attribute with this key; null if there is none. */
  public static AttributeValue find(List<Attribute> attributes, String key) {
    // Decoders intern keys, so their hash codes are cached and cheaper to compare than the
    // characters.
    int hash = key.hashCode();
    for (int i = 0; i < attributes.size(); i++) {
      String each = attributes.get(i).key();
      if (each.hashCode() == hash && each.equals(key)) {
        return attributes.get(i).value();
      }
    }
    return null;
  }

  /** The text of the first attribute with this key. */
  public static Optional<String> text(List<Attribute> attributes, String key) {
    return Optional.ofNullable(find(attributes, key)).map(AttributeValue::text);
  }
}
