package io.meshspan.query.traceql;

import io.meshspan.query.series.SeriesLimits;
import io.meshspan.query.series.TimeGrid;
import io.meshspan.query.traceql.ast.MetricsStatement;
import io.meshspan.query.traceql.ast.Value;
import io.meshspan.query.traceql.parse.Parser;
import io.meshspan.query.traceql.parse.TraceQlException;
import java.util.OptionalInt;

/**
 * A parsed metrics query.
 *
 * <pre>{@code
 * MetricsQuery query = MetricsQuery.parse("{ status = error } | rate() by (resource.service.name)");
 * MetricsEvaluator evaluator = query.over(grid, new SeriesLimits(1_000, 100));
 * store.scan(TraceFilter.of(grid.range()), evaluator);
 * SeriesResult result = evaluator.result();
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public final class MetricsQuery {
  private final MetricsStatement plan;

  private MetricsQuery(MetricsStatement plan) {
    this.plan = plan;
  }

  /**
   * Parses a query.
   *
   * @throws TraceQlException if it is invalid, or not a metrics query
   */
  public static MetricsQuery parse(String query) {
    return new MetricsQuery(Parser.parseMetrics(query));
  }

  /** The number of exemplars that a hint in the query requests. */
  public OptionalInt exemplars() {
    Value hint = plan.hints().getOrDefault("exemplars", new Value.NilValue());
    if (hint instanceof Value.IntValue number) {
      return OptionalInt.of((int) Math.max(0, Math.min(number.value(), Integer.MAX_VALUE)));
    }
    return hint instanceof Value.BooleanValue bool && !bool.value()
        ? OptionalInt.of(0)
        : OptionalInt.empty();
  }

  /** Creates an evaluator for these intervals. */
  public MetricsEvaluator over(TimeGrid grid, SeriesLimits limits) {
    return new MetricsEvaluator(plan.expression(), grid, limits);
  }
}
