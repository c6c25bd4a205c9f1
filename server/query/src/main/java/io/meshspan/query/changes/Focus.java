package io.meshspan.query.changes;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the diagnosis adds to a report about the time of some incidents.
 *
 * @param words the names of their subjects, and of the spans that are their evidence; lines that
 *     have them rank higher
 */
public record Focus(Set<String> words, List<Disagreement> disagreements) {
  public static final Focus NONE = new Focus(Set.of(), List.of());

  /** Nodes whose states, clocks or offsets do not match. Only the diagnosis derives this. */
  public record Disagreement(List<String> nodes, long since, Optional<Long> until, String text) {}
}
