package io.meshspan.backend.api.mcp;

import io.meshspan.query.limits.Deadline;
import io.meshspan.query.series.Arithmetic;
import io.meshspan.query.series.Series;
import io.meshspan.query.series.SeriesLimits;
import io.meshspan.query.series.SeriesResult;
import io.meshspan.query.series.TimeGrid;
import io.meshspan.query.traceql.MetricsEvaluator;
import io.meshspan.query.traceql.MetricsQuery;
import io.meshspan.query.traceql.ast.MetricsExpression;
import io.meshspan.query.traceql.parse.Parser;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Collectors;

/** The tool {@code metrics}: a TraceQL metrics query as a few short series. */
final class MetricsTool {
  private static final int MAX_SERIES = 30;
  private static final int MAX_STEPS = 30;

  private MetricsTool() {}

  static void answer(ToolRequest call, ToolResult answer) {
    String query = call.required("query");
    long start = call.range().startEpochNanos();
    long end = call.range().endEpochNanos();
    int steps = call.number("steps", 1, MAX_STEPS);
    long step = Math.max(1_000_000, (end - start) / steps);
    TimeGrid grid =
        steps == 1 ? TimeGrid.single(start, end) : new TimeGrid(start, start + steps * step, step);
    MetricsEvaluator evaluator =
        MetricsQuery.parse(query).over(grid, new SeriesLimits(MAX_SERIES, 0));
    Deadline deadline = call.queries().deadline(1);
    boolean isComplete =
        evaluator.evaluate(grid.range(), MeshArgument.queries(call), () -> !deadline.isExpired());
    SeriesResult result = evaluator.result();
    answer.line(
        "Series: %d. Each value is for the %s until its time (UTC); durations are in seconds.",
        result.series().size(), ToolResult.duration(step));
    DateTimeFormatter times =
        DateTimeFormatter.ofPattern(
                end - start > Duration.ofHours(12).toNanos() ? "MM-dd'T'HH:mm" : "HH:mm:ss",
                Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    boolean keepsZero = keepsZero(Parser.parseMetrics(query).expression());
    for (Series series : result.series()) {
      // As in Tempo, the quantile of a step without spans is 0. No other quantile is.
      boolean isQuantile = series.labels().stream().anyMatch(label -> label.key().equals("p"));
      answer.line(
          "- %s: %s",
          series.labels().stream()
              .map(label -> label.key() + "=" + answer.value(ToolResult.masked(label)))
              .collect(Collectors.joining(" ")),
          series.samples().stream()
              .filter(each -> !isQuantile || !keepsZero || each.value() != 0)
              .map(
                  each ->
                      times.format(Instant.ofEpochMilli(each.epochMillis()))
                          + "="
                          + number(each.value()))
              .collect(Collectors.joining(" ")));
      if (isQuantile) {
        answer.note(
            "Quantiles are estimates from buckets that double in size. "
                + (keepsZero
                    ? "Steps without spans are left out."
                    : "In this arithmetic, a step without spans counts as a quantile of 0."));
      }
    }
    answer.cutIf(
        result.isPartial(),
        "there are more than " + MAX_SERIES + " series. Group by less, or filter more.");
    answer.cutIf(
        !isComplete,
        "the query took too long, so older spans are missing. Ask for a shorter time.");
  }

  /** Returns true if the expression only scales its function, so that 0 stays 0. */
  private static boolean keepsZero(MetricsExpression expression) {
    if (expression instanceof MetricsExpression.Staged staged) {
      return keepsZero(staged.of());
    }
    if (expression instanceof MetricsExpression.Combined combined) {
      boolean isLeftConstant = combined.left() instanceof MetricsExpression.Constant;
      return (combined.arithmetic() == Arithmetic.TIMES
              || combined.arithmetic() == Arithmetic.DIVIDED)
          && (isLeftConstant || combined.right() instanceof MetricsExpression.Constant)
          && keepsZero(isLeftConstant ? combined.right() : combined.left());
    }
    return true;
  }

  private static String number(double value) {
    return Math.abs(value) >= 1_000 || value == Math.rint(value)
        ? String.format(Locale.ROOT, "%.0f", value)
        : String.format(Locale.ROOT, "%.3g", value);
  }
}
