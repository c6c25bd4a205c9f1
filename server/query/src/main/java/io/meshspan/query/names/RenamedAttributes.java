package io.meshspan.query.names;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.OnAttribute;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Attributes whose names have changed. Stored spans keep the old name, and queries for either name
 * find both.
 *
 * <p>The names are equivalent only on the spans that had the old one. If OpenTelemetry's
 * conventions define the old name, such as {@code thread.id}, it keeps that meaning.
 */
public final class RenamedAttributes {
  private static final Map<String, List<OtherName>> OTHERS =
      read(ConventionRegistry.BUILT_IN.read());

  private RenamedAttributes() {}

  /**
   * Another name of an attribute.
   *
   * @param spans names of the spans for which it applies
   * @param isCurrent whether new spans use it
   */
  private record OtherName(String key, Set<String> spans, boolean isCurrent) {}

  private static Map<String, List<OtherName>> read(JsonNode registry) {
    Map<String, List<OtherName>> others = new HashMap<>();
    for (Map.Entry<String, JsonNode> attribute : registry.path("attributes").properties()) {
      String earlier = attribute.getKey();
      String now = attribute.getValue().path("replacedBy").asText();
      if (!now.isEmpty()) {
        Set<String> spans = new HashSet<>();
        attribute.getValue().path("spans").forEach(span -> spans.add(span.asText()));
        add(others, now, new OtherName(earlier, spans, false));
        if (!registry.path("openTelemetry").path("attributes").has(earlier)) {
          add(others, earlier, new OtherName(now, spans, true));
        }
      }
    }
    return Map.copyOf(others);
  }

  private static void add(Map<String, List<OtherName>> others, String key, OtherName other) {
    others.computeIfAbsent(key, any -> new ArrayList<>()).add(other);
  }

  /** Extends a test of keys to the other names of those that it accepts. */
  public static Predicate<String> withOtherNames(Predicate<String> keys) {
    Set<String> others =
        OTHERS.keySet().stream()
            .filter(keys)
            .flatMap(key -> OTHERS.get(key).stream())
            .map(OtherName::key)
            .collect(Collectors.toSet());
    return keys.or(others::contains);
  }

  public static boolean hasOther(String key) {
    return OTHERS.containsKey(key);
  }

  /** Returns the current name of a span's attribute. */
  public static String currentName(Span span, String key) {
    for (OtherName other : OTHERS.getOrDefault(key, List.of())) {
      if (other.isCurrent() && other.spans().contains(span.name())) {
        return other.key();
      }
    }
    return key;
  }

  /** Returns the value that the span has under another name. */
  public static Optional<AttributeValue> otherValue(Span span, String key) {
    for (OtherName other : OTHERS.getOrDefault(key, List.of())) {
      if (other.spans().contains(span.name())) {
        AttributeValue value = Attribute.find(span.attributes(), other.key());
        if (value != null) {
          return Optional.of(value);
        }
      }
    }
    return Optional.empty();
  }

  /** Extends a predicate to all names of its attributes. */
  public static SpanPredicate byEveryName(SpanPredicate test) {
    if (test instanceof SpanPredicate.All all) {
      return new SpanPredicate.All(all.of().stream().map(RenamedAttributes::byEveryName).toList());
    } else if (test instanceof SpanPredicate.Any any) {
      return new SpanPredicate.Any(any.of().stream().map(RenamedAttributes::byEveryName).toList());
    }
    return test instanceof OnAttribute attribute
            && attribute.places().contains(Place.SPAN)
            && hasOther(attribute.key())
        ? byEveryName(attribute)
        : test;
  }

  private static SpanPredicate byEveryName(OnAttribute test) {
    List<SpanPredicate> names = new ArrayList<>(List.of(test));
    for (OtherName other : OTHERS.get(test.key())) {
      SpanPredicate isOne = new SpanPredicate.OnName(other.spans()::contains);
      names.add(
          isOne.and(
              new OnAttribute(Set.of(Place.SPAN), other.key(), test.accepts(), test.bound())));
    }
    return new SpanPredicate.Any(names);
  }
}
