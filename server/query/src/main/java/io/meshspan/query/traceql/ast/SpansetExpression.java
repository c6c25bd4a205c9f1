package io.meshspan.query.traceql.ast;

/** An expression that selects spans of a trace. */
public sealed interface SpansetExpression {
  record Filter(Expression condition) implements SpansetExpression {}

  /** Two spansets, combined by a logical or structural operator. */
  record Joined(String operator, SpansetExpression left, SpansetExpression right)
      implements SpansetExpression {}

  /** A pipeline in parentheses. */
  record Nested(SpansetPipeline pipeline) implements SpansetExpression {}
}
