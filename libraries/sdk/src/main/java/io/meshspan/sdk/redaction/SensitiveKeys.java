package io.meshspan.sdk.redaction;

import io.meshspan.api.catalog.OwnFamily;
import io.meshspan.api.catalog.SpanCatalog;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The names of sensitive attributes. Immutable.
 *
 * @param names complete names
 * @param prefixes prefixes of further names
 */
record SensitiveKeys(Set<String> names, List<String> prefixes) {
  private static final char WILDCARD = '*';

  SensitiveKeys {
    names = Set.copyOf(names);
    prefixes = List.copyOf(prefixes);
  }

  /**
   * The sensitive attributes of built-in and own families, and additional ones.
   *
   * @param patterns names such as {@code customer.id}, or prefixes such as {@code customer.*}
   * @throws IllegalArgumentException for an invalid pattern
   */
  static SensitiveKeys ofRegistryAnd(List<String> patterns) {
    Set<String> names = new HashSet<>(SpanCatalog.sensitiveAttributes());
    for (OwnFamily family : OwnFamily.all()) {
      names.addAll(family.sensitiveAttributes());
    }
    List<String> prefixes = new ArrayList<>();
    for (String pattern : patterns) {
      int star = pattern.indexOf(WILDCARD);
      if (star < 0) {
        names.add(pattern);
      } else if (star == pattern.length() - 1) {
        prefixes.add(pattern.substring(0, star));
      } else {
        throw new IllegalArgumentException(
            "\""
                + pattern
                + "\" is invalid; use names such as customer.id, or prefixes such as customer.*"
                + " with a star at the end");
      }
    }
    SensitiveKeys all = new SensitiveKeys(names, prefixes);
    SpanCatalog.renamedAttributes()
        .forEach(
            (earlier, current) -> {
              if (all.contains(earlier)) {
                names.add(current); // settings may use the old name of a renamed attribute
              }
            });
    return new SensitiveKeys(names, prefixes);
  }

  boolean contains(String name) {
    if (names.contains(name)) {
      return true;
    }
    for (int i = 0; i < prefixes.size(); i++) {
      if (name.startsWith(prefixes.get(i))) {
        return true;
      }
    }
    return false;
  }
}
