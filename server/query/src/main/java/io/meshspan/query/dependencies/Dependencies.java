package io.meshspan.query.dependencies;

import static java.util.Objects.requireNonNull;

import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Completeness;
import io.meshspan.store.TimeRange;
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

  /**
   * Counts calls by the start of the called span, also within a service. Stops at the time limit.
   */
  public static Dependencies of(QueryService queries, TimeRange range) {
    DependencyCounter count = new DependencyCounter(queries.deadline(1));
    queries.readCalls(range, count);
    return count.result();
  }
}
