package io.meshspan.query.names;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Determines a span's family: by the prefix of its name for families of the registry, else by its
 * OpenTelemetry attributes.
 */
public final class FamilyClassifier {
  /** Spans without a family. */
  public static final String OTHER = "other";

  // In order of precedence: a message to Amazon SQS is also an RPC, and most RPCs use HTTP.
  private static final List<String> BY_ATTRIBUTES = List.of("messaging", "db", "rpc", "http");

  public static final FamilyClassifier BUILT_IN = new FamilyClassifier(ConventionRegistry.BUILT_IN);

  private final ConventionRegistry registry;
  private final Set<String> byName;

  public FamilyClassifier(ConventionRegistry registry) {
    this.registry = registry;
    this.byName = Set.copyOf(registry.read().path("families").findValuesAsText("id"));
  }

  /** The registry that declares the families. */
  public ConventionRegistry registry() {
    return registry;
  }

  /** Returns the family, or {@link #OTHER}. */
  public String of(Span span) {
    return ofName(span.name()).orElseGet(() -> ofAttributes(span));
  }

  /** Returns the registry's family for a span name. */
  public Optional<String> ofName(String spanName) {
    int dot = spanName.indexOf('.');
    String prefix = dot < 0 ? spanName : spanName.substring(0, dot);
    return byName.contains(prefix) ? Optional.of(prefix) : Optional.empty();
  }

  /** Whether no family of the registry has the prefix of this name. */
  public boolean isUntyped(String spanName) {
    return ofName(spanName).isEmpty();
  }

  /** Whether spans with this name are a process's reports about itself. */
  public static boolean isRuntime(String spanName) {
    return spanName.startsWith("runtime.");
  }

  private static String ofAttributes(Span span) {
    int first = BY_ATTRIBUTES.size();
    for (Attribute attribute : span.attributes()) {
      int rank = rank(attribute.key());
      first = rank < 0 ? first : Math.min(first, rank);
    }
    return first < BY_ATTRIBUTES.size() ? BY_ATTRIBUTES.get(first) : OTHER;
  }

  /** Selects the keys that determine a family, in order of precedence. */
  public static List<String> familyKeys(Set<String> keys) {
    List<String> familyKeys = new ArrayList<>();
    for (int rank = 0; rank < BY_ATTRIBUTES.size(); rank++) {
      for (String key : keys) {
        if (rank(key) == rank) {
          familyKeys.add(key);
        }
      }
    }
    return familyKeys;
  }

  /** Returns the family for a key returned by {@link #familyKeys}. */
  public static String ofKey(String key) {
    return BY_ATTRIBUTES.get(rank(key));
  }

  private static int rank(String key) {
    int dot = key.indexOf('.');
    return dot < 0 ? -1 : BY_ATTRIBUTES.indexOf(key.substring(0, dot));
  }
}
