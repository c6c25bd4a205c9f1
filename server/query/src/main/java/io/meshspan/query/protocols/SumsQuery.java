package io.meshspan.query.protocols;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import java.util.List;
import java.util.Set;

/**
 * Which spans to sum, and how to group them besides by node, name and kind.
 *
 * @param names of spans; empty for all
 * @param filter what spans must pass besides
 * @param by attributes whose values separate series
 * @param values numeric attributes to sum, or lists whose lengths to sum
 * @param steps about the number of cells in time; 1 for the whole range
 * @param spans about the most spans to read: the newest
 * @param lookbackNanos the time before the range whose spans are summed in step -1
 */
public record SumsQuery(
    TimeRange range,
    Set<String> names,
    SpanPredicate filter,
    List<String> by,
    List<String> values,
    int steps,
    int spans,
    long lookbackNanos) {
  public static final int MAX_STEPS = 500;

  /** Keeps a query within a quarter of a second. */
  public static final int MAX_SPANS = 50_000;

  public SumsQuery {
    names = Set.copyOf(names);
    by = List.copyOf(by);
    values = List.copyOf(values);
  }

  boolean accepts(String name) {
    return names.isEmpty() || names.contains(name);
  }
}
