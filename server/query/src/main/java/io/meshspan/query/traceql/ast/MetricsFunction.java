package io.meshspan.query.traceql.ast;

import io.meshspan.query.series.Aggregation.Function;
import java.util.List;
import java.util.Optional;

/** The first function of a metrics query. */
public sealed interface MetricsFunction {
  /**
   * An aggregation over time.
   *
   * @param of the field to aggregate; empty for functions that count
   * @param by the fields to group by
   */
  record Aggregated(Function function, Optional<Field> of, List<Double> quantiles, List<Field> by)
      implements MetricsFunction {}

  /**
   * {@code compare()}: the attributes of selected spans and of all others.
   *
   * @param top number of values to return for each attribute
   * @param startEpochNanos selected spans start after this; 0 for any time
   * @param endEpochNanos selected spans do not start after this
   */
  record Compared(Expression selection, int top, long startEpochNanos, long endEpochNanos)
      implements MetricsFunction {}
}
