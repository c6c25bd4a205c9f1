package io.meshspan.query.traceql.parse;

import com.google.re2j.Pattern;
import io.meshspan.query.traceql.ast.Expression;
import io.meshspan.query.traceql.ast.Expression.Binary;
import io.meshspan.query.traceql.ast.Expression.FieldOf;
import io.meshspan.query.traceql.ast.Expression.Literal;
import io.meshspan.query.traceql.ast.Field.Intrinsic;
import io.meshspan.query.traceql.ast.Field.ValueType;
import io.meshspan.query.traceql.ast.Value;

/** Rejects expressions that no span can satisfy. */
final class TypeChecker {
  private final TokenStream tokens;

  TypeChecker(TokenStream tokens) {
    this.tokens = tokens;
  }

  Expression checked(Expression expression) {
    if (expression instanceof Binary binary) {
      check(binary);
    } else if (expression instanceof Expression.Not not) {
      mustBe(ValueType.BOOL, not.of(), "! needs a condition");
    } else if (expression instanceof Expression.Minus minus) {
      mustBe(ValueType.NUMBER, minus.of(), "- needs a number");
    }
    return expression;
  }

  private void check(Binary binary) {
    ValueType left = type(binary.left());
    ValueType right = type(binary.right());
    String operator = binary.operator();
    if (binary.isLogical()) {
      mustBe(ValueType.BOOL, binary.left(), operator + " needs conditions");
      mustBe(ValueType.BOOL, binary.right(), operator + " needs conditions");
    } else if (!binary.isComparison()) {
      mustBe(ValueType.NUMBER, binary.left(), operator + " needs numbers");
      mustBe(ValueType.NUMBER, binary.right(), operator + " needs numbers");
    } else if (left == ValueType.NIL || right == ValueType.NIL) {
      checkNil(binary, left == ValueType.NIL ? binary.right() : binary.left());
    } else if (left != right && left != ValueType.UNKNOWN && right != ValueType.UNKNOWN) {
      throw tokens.error(
          binary.position(),
          "binary operations must operate on the same type: "
              + String.join(" ", left.text(), operator, right.text()));
    }
  }

  private void checkNil(Binary binary, Expression other) {
    if (!binary.operator().equals("=") && !binary.operator().equals("!=")) {
      throw tokens.error(binary.position(), "nil can only be compared with = and !=");
    }
    boolean isIntrinsic = other instanceof FieldOf of && of.field() instanceof Intrinsic;
    if (isIntrinsic && binary.operator().equals("=")) {
      throw tokens.error(binary.position(), "this field is never nil");
    }
  }

  /** Creates a {@code =~} or {@code !~} expression. */
  Expression matches(Expression of, Token operator, Expression pattern) {
    mustBe(ValueType.TEXT, of, operator.text() + " needs a string");
    if (!(pattern instanceof Literal literal)
        || !(literal.value() instanceof Value.TextValue text)) {
      throw tokens.error(pattern.position(), "a regular expression must be a string");
    }
    try {
      Pattern compiled = RegexCompiler.compile(text.value(), Pattern.DOTALL);
      return new Expression.Matches(
          of, compiled, operator.text().equals("=~"), operator.position());
    } catch (IllegalArgumentException e) {
      throw tokens.error(pattern.position(), e.getMessage());
    }
  }

  void mustBe(ValueType type, Expression expression, String why) {
    ValueType is = type(expression);
    if (is != type && is != ValueType.UNKNOWN) {
      throw tokens.error(expression.position(), why + ", not " + is.text());
    }
  }

  static ValueType type(Expression expression) {
    if (expression instanceof Literal literal) {
      return type(literal.value());
    }
    if (expression instanceof FieldOf of) {
      return of.field() instanceof Intrinsic intrinsic ? intrinsic.type() : ValueType.UNKNOWN;
    }
    if (expression instanceof Binary binary) {
      return binary.isComparison() || binary.isLogical() ? ValueType.BOOL : ValueType.NUMBER;
    }
    return expression instanceof Expression.Minus ? ValueType.NUMBER : ValueType.BOOL;
  }

  private static ValueType type(Value value) {
    if (value instanceof Value.TextValue) {
      return ValueType.TEXT;
    }
    if (value instanceof Value.BooleanValue) {
      return ValueType.BOOL;
    }
    if (value instanceof Value.StatusValue) {
      return ValueType.STATUS;
    }
    if (value instanceof Value.KindValue) {
      return ValueType.KIND;
    }
    return value.isNumber() ? ValueType.NUMBER : ValueType.NIL;
  }
}
