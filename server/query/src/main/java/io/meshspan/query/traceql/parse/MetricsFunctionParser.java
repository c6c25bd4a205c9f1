package io.meshspan.query.traceql.parse;

import io.meshspan.query.series.Aggregation.Function;
import io.meshspan.query.series.SeriesStage;
import io.meshspan.query.series.SeriesStage.Comparison;
import io.meshspan.query.series.SeriesStage.Extreme;
import io.meshspan.query.traceql.ast.Expression;
import io.meshspan.query.traceql.ast.Field;
import io.meshspan.query.traceql.ast.MetricsFunction;
import io.meshspan.query.traceql.ast.MetricsFunction.Aggregated;
import io.meshspan.query.traceql.ast.MetricsFunction.Compared;
import io.meshspan.query.traceql.ast.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses metrics functions and series stages. */
final class MetricsFunctionParser {
  /** The first functions after a pipeline. */
  static final Set<String> FUNCTIONS =
      Stream.concat(Arrays.stream(Function.values()).map(Function::text), Stream.of("compare"))
          .collect(Collectors.toSet());

  /** The functions that can follow. */
  static final Set<String> RANKINGS = Set.of("topk", "bottomk");

  private static final Map<String, Comparison> COMPARISONS =
      Map.of(
          "=", Comparison.EQUAL,
          "!=", Comparison.DIFFERENT,
          "<", Comparison.LESS,
          "<=", Comparison.AT_MOST,
          ">", Comparison.GREATER,
          ">=", Comparison.AT_LEAST);
  private static final int MAX_GROUPED_BY = 5;
  private static final int MAX_TOP = 1_000;
  private static final int MAX_QUANTILES = 10;
  private static final int TOP = 10;
  private static final double NANOS_PER_SECOND = 1e9;

  private final TokenStream tokens;
  private final ExpressionParser expressions;

  MetricsFunctionParser(TokenStream tokens, ExpressionParser expressions) {
    this.tokens = tokens;
    this.expressions = expressions;
  }

  MetricsFunction function() {
    Token name = tokens.peek();
    if (name.kind() != Token.Kind.WORD || !FUNCTIONS.contains(name.text())) {
      throw tokens.expected("a function such as rate() or quantile_over_time(duration, 0.9)");
    }
    tokens.next();
    tokens.expect("(");
    if (name.is("compare")) {
      return compared();
    }
    Function function = Function.valueOf(name.text().toUpperCase(Locale.ROOT));
    Optional<Field> of = function.isCount() ? Optional.empty() : Optional.of(expressions.field());
    List<Double> quantiles = new ArrayList<>();
    if (function == Function.QUANTILE_OVER_TIME) {
      do {
        tokens.expect(",");
        if (quantiles.size() == MAX_QUANTILES) {
          throw tokens.error(
              tokens.peek(), "at most " + MAX_QUANTILES + " quantiles are supported");
        }
        quantiles.add(quantile());
      } while (tokens.nextIs(","));
    }
    tokens.expect(")");
    return new Aggregated(function, of, quantiles, by(function));
  }

  private double quantile() {
    Token token = tokens.peek();
    double quantile = number();
    if (token.kind() == Token.Kind.DURATION || quantile < 0 || quantile > 1) {
      throw tokens.error(token, "a quantile must be from 0 to 1, not " + token.text());
    }
    return quantile;
  }

  private List<Field> by(Function function) {
    List<Field> by = new ArrayList<>();
    if (!tokens.accept("by")) {
      return by;
    }
    // These need a label or column of their own.
    int max =
        function.isBucketed() || function == Function.AVG_OVER_TIME
            ? MAX_GROUPED_BY - 1
            : MAX_GROUPED_BY;
    tokens.expect("(");
    do {
      if (by.size() == max) {
        throw tokens.error(
            tokens.peek(), function.text() + "() can be grouped by at most " + max + " attributes");
      }
      by.add(expressions.field());
    } while (tokens.accept(","));
    tokens.expect(")");
    return by;
  }

  private MetricsFunction compared() {
    Expression selection = expressions.filter();
    int top = TOP;
    long start = 0;
    long end = 0;
    if (tokens.accept(",")) {
      top = (int) integer(1, MAX_TOP, "the number of values");
      if (tokens.accept(",")) {
        start = integer(1, Long.MAX_VALUE, "nanoseconds since 1970");
        tokens.expect(",");
        end = integer(start + 1, Long.MAX_VALUE, "nanoseconds since 1970 after the start");
      }
    }
    tokens.expect(")");
    return new Compared(selection, top, start, end);
  }

  /** Parses any number of rankings and comparisons. */
  List<SeriesStage> stages() {
    List<SeriesStage> stages = new ArrayList<>();
    while (true) {
      if (tokens.accept("|")) {
        stages.add(ranking());
      } else if (tokens.peek().kind() == Token.Kind.SYMBOL
          && COMPARISONS.containsKey(tokens.peek().text())) {
        Comparison comparison = COMPARISONS.get(tokens.next().text());
        double sign = tokens.accept("-") ? -1 : 1;
        stages.add(new SeriesStage.Filtered(comparison, sign * number()));
      } else {
        return stages;
      }
    }
  }

  private SeriesStage ranking() {
    Token name = tokens.peek();
    if (name.kind() != Token.Kind.WORD || !RANKINGS.contains(name.text())) {
      throw tokens.expected("topk() or bottomk()");
    }
    tokens.next();
    tokens.expect("(");
    int max = (int) integer(1, Integer.MAX_VALUE, "the number of series");
    tokens.expect(")");
    return new SeriesStage.Ranked(name.is("topk") ? Extreme.TOP : Extreme.BOTTOM, max);
  }

  private long integer(long min, long max, String what) {
    Token token = tokens.peek();
    if (token.kind() == Token.Kind.INTEGER) {
      try {
        long number = Long.parseLong(token.text());
        if (number >= min && number <= max) {
          tokens.next();
          return number;
        }
      } catch (NumberFormatException e) {
        throw tokens.error(token, "\"" + token.text() + "\" is too large");
      }
    }
    throw tokens.expected(what + ", an integer from " + min + " to " + max);
  }

  /** Parses a number, or a duration in seconds. */
  private double number() {
    Token token = tokens.peek();
    if (expressions.literal(token).orElse(Value.of(false)).isNumber()) {
      tokens.next();
      double number = expressions.literal(token).orElseThrow().number();
      return token.kind() == Token.Kind.DURATION ? number / NANOS_PER_SECOND : number;
    }
    throw tokens.expected("a number");
  }
}
