package io.meshspan.diagram;

import java.util.List;
import java.util.Set;

/**
 * The spans that violate an invariant, and the attributes that it compares.
 *
 * @param per the attributes that the spans share, such as a term or an index
 * @param group those that keep groups apart
 */
public record Violation(
    Set<DiagramSpan.Id> spans, String attribute, List<String> per, List<String> group) {
  /** Client calls that are not linearizable. */
  public static Violation ofCalls(Set<DiagramSpan.Id> calls) {
    return new Violation(calls, "history.value", List.of("history.key"), List.of());
  }

  boolean compares(String key) {
    return key.equals(attribute) || per.contains(key);
  }
}
