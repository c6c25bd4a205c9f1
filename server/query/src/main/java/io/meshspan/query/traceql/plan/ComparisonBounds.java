package io.meshspan.query.traceql.plan;

import io.meshspan.query.traceql.ast.Expression;
import io.meshspan.query.traceql.ast.Expression.Binary;
import io.meshspan.query.traceql.ast.Expression.Literal;
import io.meshspan.query.traceql.ast.Expression.Matches;
import io.meshspan.query.traceql.ast.Value;
import io.meshspan.query.traceql.evaluate.ExpressionEvaluator;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.OnDuration;
import io.meshspan.store.ValueBound;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Turns the comparison of a field with a literal into the data that a store can use. */
final class ComparisonBounds {
  /** Up to here, an integer and the equal float have the same text. */
  private static final double EXACT_INTEGERS = 1e15;

  private static final Pattern ALTERNATIVES = Pattern.compile("[\\w |/:-]*");

  private ComparisonBounds() {}

  /** A comparison with the field on its left side. */
  private record Comparison(String operator, Value literal) {
    static Comparison of(Binary binary) {
      return binary.right() instanceof Literal right
          ? new Comparison(binary.operator(), right.value())
          : new Comparison(
              ExpressionEvaluator.mirrored(binary.operator()), ((Literal) binary.left()).value());
    }
  }

  static ValueBound ofValue(Expression expression) {
    if (expression instanceof Matches matches) {
      return matches.isWanted() ? ofPattern(matches.pattern().pattern()) : ValueBound.NONE;
    }
    Comparison comparison = Comparison.of((Binary) expression);
    Value literal = comparison.literal();
    if (literal.isNumber()) {
      return ofNumber(comparison.operator(), literal.number());
    } else if (!comparison.operator().equals("=")) {
      return ValueBound.NONE;
    } else if (literal instanceof Value.BooleanValue bool) {
      return new ValueBound.TextIn(Set.of(Boolean.toString(bool.value())));
    }
    return literal instanceof Value.TextValue text
        ? new ValueBound.TextIn(Set.of(text.value()))
        : ValueBound.NONE;
  }

  /** Grafana writes a choice of several values as {@code a|b|c}. */
  private static ValueBound ofPattern(String pattern) {
    return ALTERNATIVES.matcher(pattern).matches()
        ? new ValueBound.TextIn(Set.copyOf(List.of(pattern.split("\\|", -1))))
        : new ValueBound.Regex(pattern);
  }

  private static ValueBound ofNumber(String operator, double number) {
    boolean hasOneText =
        number == Math.rint(number) && Math.abs(number) < EXACT_INTEGERS && number != 0;
    return switch (operator) {
      case "=" ->
          hasOneText
              ? new ValueBound.TextIn(Set.of(Long.toString((long) number)))
              : new ValueBound.NumberRange(number, number);
      case "<", "<=" -> new ValueBound.NumberRange(Double.NEGATIVE_INFINITY, number);
      case ">", ">=" -> new ValueBound.NumberRange(number, Double.POSITIVE_INFINITY);
      default -> ValueBound.NONE;
    };
  }

  /** Returns empty unless the accepted durations are a range. */
  static Optional<SpanPredicate> ofDuration(Expression expression) {
    if (!(expression instanceof Binary binary
        && Comparison.of(binary).literal() instanceof Value.IntValue literal
        && literal.value() >= 0
        && literal.value() < Long.MAX_VALUE)) {
      return Optional.empty();
    }
    long nanos = literal.value();
    return switch (Comparison.of(binary).operator()) {
      case "=" -> Optional.of(OnDuration.between(nanos, nanos));
      case "<" -> Optional.of(OnDuration.between(0, nanos - 1));
      case "<=" -> Optional.of(OnDuration.between(0, nanos));
      case ">" -> Optional.of(OnDuration.between(nanos + 1, Long.MAX_VALUE));
      case ">=" -> Optional.of(OnDuration.between(nanos, Long.MAX_VALUE));
      default -> Optional.empty();
    };
  }
}
