package io.meshspan.store.model;

import static java.util.Objects.requireNonNull;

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
}
