package io.meshspan.query.traceql.ast;

import io.meshspan.query.series.Arithmetic;
import io.meshspan.query.series.SeriesStage;
import java.util.List;

/** An expression that results in time series. */
public sealed interface MetricsExpression {
  /** A metrics function on the spans of a pipeline. */
  record Metric(SpansetPipeline pipeline, MetricsFunction function) implements MetricsExpression {}

  /** Series stages, such as {@code topk}, applied to an expression. */
  record Staged(MetricsExpression of, List<SeriesStage> stages) implements MetricsExpression {
    public Staged {
      stages = List.copyOf(stages);
    }
  }

  /** A binary operation. */
  record Combined(Arithmetic arithmetic, MetricsExpression left, MetricsExpression right)
      implements MetricsExpression {}

  record Constant(Value value) implements MetricsExpression {}
}
