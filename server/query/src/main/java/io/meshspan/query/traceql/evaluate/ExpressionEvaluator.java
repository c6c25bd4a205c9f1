package io.meshspan.query.traceql.evaluate;

import io.meshspan.query.traceql.ast.Expression;
import io.meshspan.query.traceql.ast.Expression.Binary;
import io.meshspan.query.traceql.ast.Expression.Matches;
import io.meshspan.query.traceql.ast.Field;
import io.meshspan.query.traceql.ast.Value;
import java.util.List;

/**
 * Evaluates expressions on single spans. Comparisons with missing values or other types are false.
 * With several values, one match is enough; {@code !=} on a list requires that no element is equal.
 */
public final class ExpressionEvaluator {
  private static final Value ABSENT = new Value.NilValue();

  private final FieldResolver fields;

  public ExpressionEvaluator(FieldResolver fields) {
    this.fields = fields;
  }

  boolean isTrue(Expression condition, int span) {
    return value(condition, span).isTrue();
  }

  Value value(Field field, int span) {
    return fields.of(field, span);
  }

  /**
   * Returns the side that is compared with a literal; the whole expression if it is not such a
   * comparison.
   */
  public static Expression compared(Expression expression) {
    if (expression instanceof Matches matches) {
      return matches.of();
    }
    if (expression instanceof Binary binary && binary.isComparison()) {
      if (binary.right() instanceof Expression.Literal) {
        return binary.left();
      }
      return binary.left() instanceof Expression.Literal ? binary.right() : expression;
    }
    return expression;
  }

  /**
   * Returns the part of a value that makes a comparison true: the last matching event or link, or
   * the only matching element of a list, else the whole list. Returns {@code nil} as text if the
   * value is missing and should be, and an absent value if the comparison is false.
   */
  Value reason(Expression comparison, Value value, int span) {
    if (!isTrue(comparison, span)) {
      return ABSENT;
    }
    boolean isOfNil =
        comparison instanceof Binary binary && (isNil(binary.left()) || isNil(binary.right()));
    if (isOfNil && ((Binary) comparison).operator().equals("=")) {
      return new Value.TextValue("nil");
    }
    if (value instanceof Value.MultiValue many) {
      List<Value> reasons =
          many.present().stream().filter(each -> holds(comparison, each)).toList();
      if (many.of() == Value.MultiValue.Of.LIST) {
        return reasons.size() == 1 ? reasons.get(0) : value;
      }
      return reasons.isEmpty() ? ABSENT : reasons.get(reasons.size() - 1);
    }
    return value;
  }

  /** Evaluates a comparison with a literal for this value. */
  public static boolean holds(Expression comparison, Value value) {
    if (comparison instanceof Matches matches) {
      return matches(matches, value);
    }
    Binary binary = (Binary) comparison;
    if (isNil(binary.left()) || isNil(binary.right())) {
      return true;
    }
    return binary.right() instanceof Expression.Literal literal
        ? compares(binary.operator(), value, literal.value())
        : compares(binary.operator(), ((Expression.Literal) binary.left()).value(), value);
  }

  Value value(Expression expression, int span) {
    if (expression instanceof Expression.Literal literal) {
      return literal.value();
    }
    if (expression instanceof Expression.FieldOf of) {
      return fields.of(of.field(), span);
    }
    if (expression instanceof Expression.Not not) {
      Value of = value(not.of(), span);
      return of instanceof Value.BooleanValue bool ? Value.of(!bool.value()) : ABSENT;
    }
    if (expression instanceof Expression.Minus minus) {
      return negated(value(minus.of(), span));
    }
    if (expression instanceof Matches matches) {
      return Value.of(matches(matches, value(matches.of(), span)));
    }
    return binary((Binary) expression, span);
  }

  private static Value negated(Value value) {
    if (value instanceof Value.IntValue whole) {
      return new Value.IntValue(-whole.value());
    }
    return value instanceof Value.FloatValue real ? new Value.FloatValue(-real.value()) : ABSENT;
  }

  private static boolean matches(Matches matches, Value value) {
    if (value instanceof Value.MultiValue many) {
      return many.of() == Value.MultiValue.Of.PARTS
          ? many.values().stream().anyMatch(each -> matches(matches, each))
          : many.values().stream().anyMatch(each -> fits(matches, each)) == matches.isWanted();
    }
    return value instanceof Value.TextValue && fits(matches, value) == matches.isWanted();
  }

  private static boolean fits(Matches matches, Value value) {
    return value instanceof Value.TextValue text && matches.pattern().matches(text.value());
  }

  private Value binary(Binary binary, int span) {
    if (binary.operator().equals("&&")) {
      return Value.of(isTrue(binary.left(), span) && isTrue(binary.right(), span));
    }
    if (binary.operator().equals("||")) {
      return Value.of(isTrue(binary.left(), span) || isTrue(binary.right(), span));
    }
    Value left = value(binary.left(), span);
    Value right = value(binary.right(), span);
    if (!binary.isComparison()) {
      return arithmetic(binary.operator(), left, right);
    }
    if (isNil(binary.left()) || isNil(binary.right())) {
      return Value.of(
          comparesNil(binary.operator().equals("="), isNil(binary.left()) ? right : left));
    }
    return Value.of(compares(binary.operator(), left, right));
  }

  private static boolean comparesNil(boolean isWanted, Value value) {
    return value instanceof Value.MultiValue many
        ? many.values().stream().anyMatch(each -> comparesNil(isWanted, each))
        : (value instanceof Value.NilValue) == isWanted;
  }

  public static boolean isNil(Expression expression) {
    return expression instanceof Expression.Literal literal
        && literal.value() instanceof Value.NilValue;
  }

  private static boolean compares(String operator, Value left, Value right) {
    if (left instanceof Value.MultiValue many) {
      boolean isNoneOfList = operator.equals("!=") && many.of() == Value.MultiValue.Of.LIST;
      return isNoneOfList
          ? many.values().stream().noneMatch(each -> compares("=", each, right))
          : many.values().stream().anyMatch(each -> compares(operator, each, right));
    }
    if (right instanceof Value.MultiValue) {
      return compares(mirrored(operator), right, left);
    }
    if (left instanceof Value.IntValue a && right instanceof Value.IntValue b) {
      return holds(operator, Long.compare(a.value(), b.value()));
    }
    if (left.isNumber() && right.isNumber()) {
      return holds(operator, left.number(), right.number());
    }
    if (left instanceof Value.TextValue a && right instanceof Value.TextValue b) {
      return holds(operator, a.value().compareTo(b.value()));
    }
    boolean isSameType = left.getClass() == right.getClass() && !(left instanceof Value.NilValue);
    return isSameType
        && ((operator.equals("=") && left.equals(right))
            || (operator.equals("!=") && !left.equals(right)));
  }

  /** The operator for swapped operands. */
  public static String mirrored(String operator) {
    return switch (operator) {
      case "<" -> ">";
      case "<=" -> ">=";
      case ">" -> "<";
      case ">=" -> "<=";
      default -> operator;
    };
  }

  private static boolean holds(String operator, int order) {
    return holds(operator, order, 0);
  }

  /** NaN is different from everything. */
  static boolean holds(String operator, double left, double right) {
    return switch (operator) {
      case "=" -> left == right;
      case "!=" -> left != right;
      case "<" -> left < right;
      case "<=" -> left <= right;
      case ">" -> left > right;
      default -> left >= right;
    };
  }

  public static Value arithmetic(String operator, Value left, Value right) {
    if (!left.isNumber() || !right.isNumber()) {
      return ABSENT;
    }
    if (left instanceof Value.IntValue a && right instanceof Value.IntValue b) {
      boolean dividesByZero = b.value() == 0 && (operator.equals("/") || operator.equals("%"));
      if (!dividesByZero && !operator.equals("^")) {
        return new Value.IntValue(whole(operator, a.value(), b.value()));
      }
    }
    return new Value.FloatValue(real(operator, left.number(), right.number()));
  }

  private static long whole(String operator, long left, long right) {
    return switch (operator) {
      case "+" -> left + right;
      case "-" -> left - right;
      case "*" -> left * right;
      case "/" -> left / right;
      default -> left % right;
    };
  }

  static double real(String operator, double left, double right) {
    return switch (operator) {
      case "+" -> left + right;
      case "-" -> left - right;
      case "*" -> left * right;
      case "/" -> left / right;
      case "%" -> left % right;
      default -> Math.pow(left, right);
    };
  }
}
