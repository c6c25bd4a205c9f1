package io.meshspan.query.traceql.parse;

import io.meshspan.query.series.Arithmetic;
import io.meshspan.query.series.SeriesStage;
import io.meshspan.query.traceql.ast.MetricsExpression;
import io.meshspan.query.traceql.ast.MetricsExpression.Combined;
import io.meshspan.query.traceql.ast.MetricsExpression.Constant;
import io.meshspan.query.traceql.ast.MetricsExpression.Metric;
import io.meshspan.query.traceql.ast.MetricsExpression.Staged;
import io.meshspan.query.traceql.ast.MetricsFunction;
import io.meshspan.query.traceql.ast.SpansetPipeline;
import io.meshspan.query.traceql.ast.Value;
import io.meshspan.query.traceql.evaluate.ExpressionEvaluator;
import java.util.List;
import java.util.function.Supplier;

/** Parses metrics queries: a pipeline with a function, or arithmetic of several. */
final class MetricsExpressionParser {
  /** Limits memory, since each has its own table. */
  private static final int MAX_METRICS = 8;

  private static final List<String> SUMS = List.of("+", "-");
  private static final List<String> PRODUCTS = List.of("*", "/");

  private final TokenStream tokens;
  private final ExpressionParser expressions;
  private final Supplier<SpansetPipeline> pipelines;
  private int metrics;

  /**
   * Creates a parser.
   *
   * @param pipelines parses a pipeline at the current token
   */
  MetricsExpressionParser(
      TokenStream tokens, ExpressionParser expressions, Supplier<SpansetPipeline> pipelines) {
    this.tokens = tokens;
    this.expressions = expressions;
    this.pipelines = pipelines;
  }

  MetricsExpression query() {
    Token start = tokens.peek();
    MetricsExpression expression = isArithmetic() ? sum() : metric(pipelines.get());
    if (expression instanceof Constant) {
      throw tokens.error(start, "a number is not a metrics query");
    }
    return withStages(expression);
  }

  /** Whether the current token starts an arithmetic expression. */
  boolean isArithmetic() {
    return isNumber(tokens.peek())
        || (tokens.nextIs("(")
            && (isNumber(tokens.second())
                || tokens.parenthesesHold(MetricsFunctionParser.FUNCTIONS)));
  }

  private boolean isNumber(Token token) {
    return token.is("-") || expressions.literal(token).filter(Value::isNumber).isPresent();
  }

  /** Parses the function that follows a pipeline. */
  MetricsExpression metric(SpansetPipeline pipeline) {
    Token bar = tokens.peek();
    if (!tokens.accept("|")) {
      throw tokens.expected("| and a function such as rate(), as this is not a metrics query");
    }
    if (++metrics > MAX_METRICS) {
      throw tokens.error(bar, "a query has at most " + MAX_METRICS + " metrics");
    }
    return new Metric(pipeline, new MetricsFunctionParser(tokens, expressions).function());
  }

  MetricsExpression withStages(MetricsExpression expression) {
    Token after = tokens.peek();
    List<SeriesStage> second = new MetricsFunctionParser(tokens, expressions).stages();
    if (second.isEmpty()) {
      return expression;
    }
    if (isComparison(expression)) {
      throw tokens.error(after, "compare() cannot be used with second stage functions");
    }
    return new Staged(expression, second);
  }

  private static boolean isComparison(MetricsExpression expression) {
    return expression instanceof Metric of && of.function() instanceof MetricsFunction.Compared;
  }

  private MetricsExpression sum() {
    return tokens.operations(SUMS, this::product, this::combine);
  }

  private MetricsExpression product() {
    return tokens.operations(PRODUCTS, this::unit, this::combine);
  }

  private MetricsExpression combine(Token sign, MetricsExpression left, MetricsExpression right) {
    if (isComparison(left) || isComparison(right)) {
      throw tokens.error(sign, "compare() cannot be used in arithmetic");
    }
    if (left instanceof Constant a && right instanceof Constant b) {
      return new Constant(ExpressionEvaluator.arithmetic(sign.text(), a.value(), b.value()));
    }
    for (Arithmetic each : Arithmetic.values()) {
      if (each.sign().equals(sign.text())) {
        return new Combined(each, left, right);
      }
    }
    throw new IllegalArgumentException(sign.text());
  }

  private MetricsExpression unit() {
    tokens.enter();
    MetricsExpression unit = tokens.nextIs("(") ? inParentheses() : number();
    tokens.leave();
    return unit;
  }

  private MetricsExpression inParentheses() {
    tokens.expect("(");
    MetricsExpression inner = isArithmetic() ? sum() : metric(pipelines.get());
    MetricsExpression expression = inner instanceof Constant ? inner : withStages(inner);
    tokens.expect(")");
    return expression;
  }

  private MetricsExpression number() {
    boolean isNegative = tokens.accept("-");
    Token token = tokens.peek();
    Value value = expressions.literal(token).orElse(Value.of(false));
    if (!value.isNumber() || token.kind() == Token.Kind.DURATION) {
      throw tokens.expected("a number, or a metrics query in parentheses");
    }
    tokens.next();
    return new Constant(
        isNegative ? ExpressionEvaluator.arithmetic("-", new Value.IntValue(0), value) : value);
  }
}
