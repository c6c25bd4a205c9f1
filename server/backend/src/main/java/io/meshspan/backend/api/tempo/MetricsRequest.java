package io.meshspan.backend.api.tempo;

import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.series.SeriesLimits;
import io.meshspan.query.series.SeriesResult;
import io.meshspan.query.series.TimeGrid;
import io.meshspan.query.traceql.MetricsEvaluator;
import io.meshspan.query.traceql.MetricsQuery;
import io.meshspan.query.traceql.parse.TraceQlException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A valid metrics query with its time grid and limits. */
final class MetricsRequest {
  private static final Duration MAX_RANGE = Duration.ofHours(24);
  private static final int MAX_EXEMPLARS = 100;
  private static final int MAX_STEPS = 10_000;

  private final MetricsQuery query;
  private final TimeGrid grid;
  private final SeriesLimits limits;

  private MetricsRequest(MetricsQuery query, TimeGrid grid, SeriesLimits limits) {
    this.query = query;
    this.grid = grid;
    this.limits = limits;
  }

  /**
   * The result of a query.
   *
   * @param partial why the result is incomplete; empty for a complete one
   */
  record Result(
      SeriesResult series, long inspectedTraces, long inspectedSpans, Optional<String> partial) {}

  /**
   * A query for a value per step.
   *
   * @param start in nanoseconds since 1970, like the end
   * @param step in nanoseconds
   * @param exemplars the maximum number; 0 for the default
   * @param series the maximum number; 0 for the default
   */
  static MetricsRequest range(
      String query, long start, long end, long step, long exemplars, long series) {
    MetricsQuery parsed = parse(query);
    checkRange(start, end);
    if (step <= 0 || (end - start) / step > MAX_STEPS) {
      throw new InvalidParameterException(
          "step of "
              + seconds(step)
              + " is too small, minimum step for given range is "
              + seconds((end - start) / MAX_STEPS));
    }
    if (end > Long.MAX_VALUE - step) {
      throw new InvalidParameterException(
          "end is later than any step of " + seconds(step) + " can be");
    }
    long exemplarLimit =
        parsed
            .exemplars()
            .orElse((int) Math.min(exemplars == 0 ? MAX_EXEMPLARS : exemplars, Integer.MAX_VALUE));
    return new MetricsRequest(
        parsed,
        TimeGrid.aligned(start, end, step),
        limits(series, Math.min(exemplarLimit, MAX_EXEMPLARS)));
  }

  /** A query for one value per series, with the parameters of {@link #range}. */
  static MetricsRequest instant(String query, long start, long end) {
    MetricsQuery parsed = parse(query);
    checkRange(start, end);
    return new MetricsRequest(parsed, TimeGrid.single(start, end), limits(0, 0));
  }

  private static SeriesLimits limits(long series, long exemplars) {
    long seriesLimit =
        series == 0 ? SeriesLimits.MAX_SERIES : Math.min(series, SeriesLimits.MAX_SERIES);
    return new SeriesLimits((int) seriesLimit, (int) exemplars);
  }

  private static MetricsQuery parse(String query) {
    try {
      return MetricsQuery.parse(query);
    } catch (TraceQlException e) {
      throw new InvalidParameterException("invalid TraceQL query: " + e.getMessage());
    }
  }

  private static void checkRange(long start, long end) {
    if (start < 0 || end <= start) {
      throw new InvalidParameterException("end must be greater than start");
    }
    if (end - start > MAX_RANGE.toNanos()) {
      throw new InvalidParameterException(
          "metrics query time range exceeds the maximum allowed duration of 24h0m0s");
    }
  }

  private static String seconds(long nanos) {
    return BigDecimal.valueOf(nanos, 9).stripTrailingZeros().toPlainString() + "s";
  }

  Result run(QueryService queries) {
    MetricsEvaluator evaluator = query.over(grid, limits);
    Deadline deadline = queries.deadline(1);
    boolean isComplete = evaluator.evaluate(grid.range(), queries, () -> !deadline.isExpired());
    return result(evaluator, isComplete, queries);
  }

  /**
   * Runs the query, and reports completed intervals while it runs, newest first.
   *
   * @param parts receives each interval once
   */
  Result run(QueryService queries, StreamedMetrics.Parts parts, LongSupplier nanoTime) {
    MetricsEvaluator evaluator = query.over(grid, limits);
    Deadline deadline = queries.deadline(1);
    boolean isComplete =
        new StreamedMetrics(evaluator, grid, parts, nanoTime).run(queries, deadline);
    return result(evaluator, isComplete, queries);
  }

  private Result result(MetricsEvaluator evaluator, boolean isComplete, QueryService queries) {
    SeriesResult series = evaluator.result();
    Optional<String> partial = Optional.empty();
    if (!isComplete) {
      partial =
          Optional.of(
              "Older spans are not included: the query takes longer than "
                  + queries.scanTime().toSeconds()
                  + " s. Choose a shorter range.");
    } else if (series.isPartial()) {
      partial =
          Optional.of(
              "Response exceeds maximum series limit of "
                  + limits.series()
                  + ", a partial response is returned. Group by less, or filter more.");
    }
    return new Result(
        series,
        evaluator.inspectedTraces(),
        evaluator.inspectedSpans(),
        PartialMessage.of(partial, queries.warnings()));
  }
}
