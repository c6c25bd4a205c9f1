package io.meshspan.backend.family;

import java.util.Locale;
import java.util.function.Supplier;

/**
 * One way in which a span differs from the registry.
 *
 * @param name of the attribute or event; "" if it concerns the whole span
 * @param message a supplier, since a faulty sender repeats its mistake in every span
 */
record Violation(Type type, String name, Supplier<String> message) {
  enum Type {
    MISSING_ATTRIBUTE,
    WRONG_TYPE,
    UNKNOWN_VALUE,
    OUT_OF_RANGE,

    /** A typo, or an addition of the sender. */
    UNDECLARED_NAME,
    WRONG_KIND,
    CLOCK;

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
