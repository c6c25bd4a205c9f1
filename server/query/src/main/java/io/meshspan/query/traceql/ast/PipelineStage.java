package io.meshspan.query.traceql.ast;

import java.util.List;

/** A stage of a pipeline. */
public sealed interface PipelineStage {
  /** Keeps the matching spans of each spanset. */
  record Select(SpansetExpression spansets) implements PipelineStage {}

  /** Keeps the spansets that satisfy a comparison of scalars. */
  record Compare(String operator, Scalar left, Scalar right) implements PipelineStage {}

  /** {@code by()}: groups each spanset by a value. */
  record By(Expression expression, String text) implements PipelineStage {}

  /** {@code coalesce()}: merges all spansets. */
  record Coalesce() implements PipelineStage {}

  /** {@code select()}: adds fields to the result. */
  record Show(List<Field> fields) implements PipelineStage {}

  /** A number computed from a spanset. */
  sealed interface Scalar {
    record Constant(double value) implements Scalar {}

    /**
     * An aggregate of all spans.
     *
     * @param of ignored by {@code count}
     * @param text the aggregate as written in the query
     */
    record Aggregate(String function, Expression of, String text) implements Scalar {}

    record Arithmetic(String operator, Scalar left, Scalar right) implements Scalar {}
  }
}
