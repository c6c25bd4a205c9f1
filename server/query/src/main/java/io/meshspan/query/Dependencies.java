package io.meshspan.query;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * Calls between services.
 *
 * @param sorted the dependencies, sorted by caller and callee
 */
public record Dependencies(List<Dependency> sorted, Completeness completeness) {
  public Dependencies {
    sorted = List.copyOf(sorted);
    requireNonNull(completeness, "coverage");
  }
}
