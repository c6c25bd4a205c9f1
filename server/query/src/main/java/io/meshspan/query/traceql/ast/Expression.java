package io.meshspan.query.traceql.ast;

import com.google.re2j.Pattern;
import java.util.List;

/** An expression on one span. */
public sealed interface Expression {
  /** The position in the query, of the operator or the first character. */
  int position();

  record Literal(Value value, int position) implements Expression {}

  record FieldOf(Field field, int position) implements Expression {}

  record Not(Expression of, int position) implements Expression {}

  record Minus(Expression of, int position) implements Expression {}

  /** {@code =~} or {@code !~}: the pattern must match the whole string. */
  record Matches(Expression of, Pattern pattern, boolean isWanted, int position)
      implements Expression {}

  record Binary(String operator, Expression left, Expression right, int position)
      implements Expression {
    private static final List<String> COMPARISONS = List.of("=", "!=", "<", "<=", ">", ">=");

    public boolean isComparison() {
      return COMPARISONS.contains(operator);
    }

    public boolean isLogical() {
      return operator.equals("&&") || operator.equals("||");
    }
  }
}
