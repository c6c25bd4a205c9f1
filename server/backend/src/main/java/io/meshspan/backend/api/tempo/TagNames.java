package io.meshspan.backend.api.tempo;

import io.meshspan.store.AttributeKey;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/** Collects attribute names by scope, up to a limit. */
final class TagNames {
  /** The scopes of attributes, in the order of the response. */
  static final List<String> SCOPES =
      List.of("resource", "span", "event", "link", "instrumentation");

  private final Map<String, Collection<String>> names = new LinkedHashMap<>();
  private final int limit;
  private int count;

  /**
   * @param scope the only scope to collect, or "" for all
   */
  TagNames(String scope, int limit) {
    this.limit = limit;
    SCOPES.stream()
        .filter(each -> scope.isEmpty() || scope.equals(each))
        .forEach(each -> names.put(each, new TreeSet<>()));
  }

  void add(Span span) {
    List<AttributeKey> keys = new ArrayList<>();
    AttributeKey.addAllOf(span, keys);
    addAll(keys);
  }

  void addAll(Collection<AttributeKey> keys) {
    for (AttributeKey each : keys) {
      Collection<String> ofScope = names.get(scope(each.place()));
      if (ofScope != null && count < limit && ofScope.add(each.key())) {
        count++;
      }
    }
  }

  private static String scope(Place place) {
    return place == Place.SCOPE ? "instrumentation" : place.name().toLowerCase(Locale.ROOT);
  }

  boolean isFull() {
    return count >= limit;
  }

  /** The names of each scope that has any; may be changed. */
  Map<String, Collection<String>> byScope() {
    names.values().removeIf(Collection::isEmpty);
    return names;
  }
}
