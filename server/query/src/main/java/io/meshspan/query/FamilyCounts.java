package io.meshspan.query;

import static java.util.Objects.requireNonNull;

import java.util.List;

/** Span counts, sorted by family. */
public record FamilyCounts(List<FamilyCount> sorted, Completeness completeness) {
  public FamilyCounts {
    sorted = List.copyOf(sorted);
    requireNonNull(completeness, "coverage");
  }
}
