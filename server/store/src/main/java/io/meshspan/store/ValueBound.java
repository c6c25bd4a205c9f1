package io.meshspan.store;

import java.util.Set;

/**
 * A declarative condition that every accepted value of an attribute meets. A store uses it to skip
 * spans with an index or in SQL. An array is within a bound if one of its elements is, at any
 * depth.
 */
public sealed interface ValueBound {
  ValueBound NONE = new Unbounded();

  /** Any value may be accepted. */
  record Unbounded() implements ValueBound {}

  /** The value's {@link AttributeValue#text} is one of these. */
  record TextIn(Set<String> texts) implements ValueBound {
    public TextIn {
      texts = Set.copyOf(texts);
    }
  }

  /** The value is a number in this range; both limits are inclusive. */
  record NumberRange(double min, double max) implements ValueBound {}

  /** The whole text matches a regular expression of RE2, in which a dot matches any character. */
  record Regex(String pattern) implements ValueBound {}
}
