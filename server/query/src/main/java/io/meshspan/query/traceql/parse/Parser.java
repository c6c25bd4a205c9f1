package io.meshspan.query.traceql.parse;

import io.meshspan.log.text.DurationText;
import io.meshspan.query.traceql.ast.Expression;
import io.meshspan.query.traceql.ast.Field;
import io.meshspan.query.traceql.ast.MetricsExpression;
import io.meshspan.query.traceql.ast.MetricsStatement;
import io.meshspan.query.traceql.ast.PipelineStage;
import io.meshspan.query.traceql.ast.PipelineStage.Scalar;
import io.meshspan.query.traceql.ast.SpansetExpression;
import io.meshspan.query.traceql.ast.SpansetPipeline;
import io.meshspan.query.traceql.ast.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses queries for spans and for metrics. */
public final class Parser {
  private static final List<String> JOINS = List.of("&&", "||");
  private static final List<String> RELATIONS =
      List.of(
          ">", ">>", "<", "<<", "~", "!>", "!>>", "!<", "!<<", "!~", "&>", "&>>", "&<", "&<<",
          "&~");
  private static final List<String> COMPARISONS = List.of("=", "!=", "<", "<=", ">", ">=");
  private static final Set<String> AGGREGATES = Set.of("count", "avg", "min", "max", "sum");
  private static final Expression TRUE = new Expression.Literal(Value.of(true), 0);

  /** Tell {@code (count() > 1)}, a pipeline, from {@code (count() + 1)}, a number. */
  private static final Set<String> OF_PIPELINE =
      Set.of("{", "by", "select", "coalesce", "=", "!=", "<", "<=", ">", ">=");

  private final TokenStream tokens;
  private final ExpressionParser expressions;

  private Parser(String query) {
    this.tokens = new TokenStream(query);
    this.expressions = new ExpressionParser(tokens);
  }

  /** Parses a query for traces. For a metrics query, returns the traces that it would count. */
  public static SpansetPipeline parse(String query) {
    Parser parser = new Parser(query);
    MetricsExpressionParser metrics = parser.metrics();
    if (metrics.isArithmetic()) {
      throw parser.tokens.error(0, "a query with metrics arithmetic has no traces");
    }
    SpansetPipeline pipeline = parser.pipeline();
    if (parser.tokens.nextIs("|")) {
      metrics.withStages(metrics.metric(pipeline));
    }
    parser.hints();
    parser.end();
    return pipeline;
  }

  /** Parses a metrics query. */
  public static MetricsStatement parseMetrics(String query) {
    Parser parser = new Parser(query);
    MetricsExpression expression = parser.metrics().query();
    Map<String, Value> hints = parser.hints();
    parser.end();
    return new MetricsStatement(expression, hints);
  }

  private MetricsExpressionParser metrics() {
    return new MetricsExpressionParser(tokens, expressions, this::pipeline);
  }

  private void end() {
    if (tokens.peek().kind() != Token.Kind.END) {
      throw tokens.expected("| or the end");
    }
  }

  /** Ends before the first metrics function. */
  private SpansetPipeline pipeline() {
    List<PipelineStage> stages = new ArrayList<>();
    stages.add(stage());
    while (tokens.nextIs("|") && !isBeforeMetrics()) {
      tokens.next();
      stages.add(stage());
    }
    return new SpansetPipeline(stages);
  }

  private boolean isBeforeMetrics() {
    return MetricsFunctionParser.FUNCTIONS.stream().anyMatch(tokens::secondIs)
        || MetricsFunctionParser.RANKINGS.stream().anyMatch(tokens::secondIs);
  }

  private PipelineStage stage() {
    Token first = tokens.peek();
    if (first.kind() == Token.Kind.WORD) {
      switch (first.text()) {
        case "by" -> {
          return by();
        }
        case "coalesce" -> {
          tokens.next();
          tokens.expect("(");
          tokens.expect(")");
          return new PipelineStage.Coalesce();
        }
        case "select" -> {
          return select();
        }
        default -> {
          return compare();
        }
      }
    }
    boolean isSpanset =
        first.is("{") || (first.is("(") && tokens.parenthesesHoldOneOf(OF_PIPELINE));
    return isSpanset ? new PipelineStage.Select(spansets()) : compare();
  }

  private PipelineStage by() {
    tokens.next();
    tokens.expect("(");
    int start = tokens.peek().position();
    Expression expression = expressions.expression();
    PipelineStage by = new PipelineStage.By(expression, "by(" + text(expression, start) + ")");
    tokens.expect(")");
    return by;
  }

  private String text(Expression expression, int start) {
    return expression instanceof Expression.FieldOf of
        ? of.field().text()
        : tokens.textSince(start);
  }

  private PipelineStage select() {
    tokens.next();
    tokens.expect("(");
    List<Field> fields = new ArrayList<>();
    do {
      fields.add(expressions.field());
    } while (tokens.accept(","));
    tokens.expect(")");
    return new PipelineStage.Show(fields);
  }

  private PipelineStage compare() {
    Scalar left = sum();
    if (!tokens.nextIsOneOf(COMPARISONS)) {
      throw tokens.expected("a comparison such as > 2");
    }
    String operator = tokens.next().text();
    return new PipelineStage.Compare(operator, left, sum());
  }

  private Scalar sum() {
    return tokens.operations(List.of("+", "-"), this::product, Parser::arithmetic);
  }

  private Scalar product() {
    return tokens.operations(List.of("*", "/", "%"), this::power, Parser::arithmetic);
  }

  private Scalar power() {
    tokens.enter();
    Scalar base = signed();
    Scalar power = tokens.nextIs("^") ? arithmetic(tokens.next(), base, power()) : base;
    tokens.leave();
    return power;
  }

  private Scalar signed() {
    boolean isNegative = false;
    while (tokens.accept("-")) {
      isNegative = !isNegative;
    }
    return isNegative ? new Scalar.Arithmetic("-", new Scalar.Constant(0), scalar()) : scalar();
  }

  private static Scalar arithmetic(Token operator, Scalar left, Scalar right) {
    return new Scalar.Arithmetic(operator.text(), left, right);
  }

  private Scalar scalar() {
    if (tokens.accept("(")) {
      Scalar inner = sum();
      tokens.expect(")");
      return inner;
    }
    Token token = tokens.peek();
    switch (token.kind()) {
      case INTEGER, REAL, DURATION -> {
        return new Scalar.Constant(number());
      }
      case WORD -> {
        if (AGGREGATES.contains(token.text())) {
          return aggregate();
        }
      }
      default -> {}
    }
    throw tokens.expected("{, a number, or a function such as count(), avg(), by() or select()");
  }

  private double number() {
    Token token = tokens.next();
    try {
      return token.kind() == Token.Kind.DURATION
          ? DurationText.nanos(token.text(), DurationText.Syntax.TRACEQL)
              .orElseThrow(NumberFormatException::new)
          : Double.parseDouble(token.text());
    } catch (NumberFormatException e) {
      throw tokens.error(token, "\"" + token.text() + "\" is neither a number nor a duration");
    }
  }

  private Scalar aggregate() {
    Token function = tokens.next();
    tokens.expect("(");
    if (function.is("count")) {
      tokens.expect(")");
      return new Scalar.Aggregate("count", TRUE, "count()");
    }
    int start = tokens.peek().position();
    Expression of = expressions.sum();
    new TypeChecker(tokens)
        .mustBe(Field.ValueType.NUMBER, of, function.text() + "() needs numbers");
    String text = function.text() + "(" + text(of, start) + ")";
    tokens.expect(")");
    return new Scalar.Aggregate(function.text(), of, text);
  }

  // Logical operators have a lower precedence than structural ones.
  private SpansetExpression spansets() {
    return tokens.operations(JOINS, this::related, Parser::join);
  }

  private SpansetExpression related() {
    return tokens.operations(RELATIONS, this::unit, Parser::join);
  }

  private static SpansetExpression join(
      Token operator, SpansetExpression left, SpansetExpression right) {
    return new SpansetExpression.Joined(operator.text(), left, right);
  }

  private SpansetExpression unit() {
    tokens.enter();
    SpansetExpression unit;
    if (tokens.nextIs("{")) {
      unit = new SpansetExpression.Filter(expressions.filter());
    } else if (tokens.accept("(")) {
      SpansetPipeline inner = pipeline();
      tokens.expect(")");
      unit =
          inner.stages().size() == 1 && inner.stages().get(0) instanceof PipelineStage.Select only
              ? only.spansets()
              : new SpansetExpression.Nested(inner);
    } else {
      throw tokens.expected("{ or (");
    }
    tokens.leave();
    return unit;
  }

  // Sampling and order hints are ignored, since results are exact and newest first.
  private Map<String, Value> hints() {
    Map<String, Value> hints = new HashMap<>();
    while (tokens.nextIs("with") && tokens.secondIs("(")) {
      tokens.next();
      tokens.expect("(");
      do {
        hint(hints);
      } while (tokens.accept(","));
      tokens.expect(")");
    }
    return hints;
  }

  private void hint(Map<String, Value> hints) {
    if (tokens.peek().kind() != Token.Kind.WORD) {
      throw tokens.expected("a hint such as most_recent=true");
    }
    String name = tokens.next().text();
    tokens.expect("=");
    Value value =
        expressions
            .literal(tokens.peek())
            .orElseThrow(() -> tokens.expected("a value such as true"));
    tokens.next();
    hints.put(name, value);
  }
}
