package io.meshspan.query.traceql.parse;

import io.meshspan.log.text.DurationText;
import io.meshspan.query.traceql.ast.Expression;
import io.meshspan.query.traceql.ast.Expression.Binary;
import io.meshspan.query.traceql.ast.Expression.FieldOf;
import io.meshspan.query.traceql.ast.Expression.Literal;
import io.meshspan.query.traceql.ast.Field;
import io.meshspan.query.traceql.ast.Field.Intrinsic;
import io.meshspan.query.traceql.ast.Field.Scope;
import io.meshspan.query.traceql.ast.Value;
import io.meshspan.query.traceql.evaluate.FieldResolver;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Parses expressions on a span. Precedence, lowest first: {@code &&} and {@code ||}, comparisons,
 * {@code + -}, {@code !}, {@code * / %}, {@code ^}.
 */
public final class ExpressionParser {
  private static final List<String> LOGICAL = List.of("&&", "||");
  private static final List<String> COMPARISONS =
      List.of("=", "!=", "<", "<=", ">", ">=", "=~", "!~");
  private static final List<String> SUMS = List.of("+", "-");
  private static final List<String> PRODUCTS = List.of("*", "/", "%");

  private final TokenStream tokens;
  private final TypeChecker check;

  public ExpressionParser(TokenStream tokens) {
    this.tokens = tokens;
    this.check = new TypeChecker(tokens);
  }

  Expression expression() {
    return tokens.operations(LOGICAL, this::comparison, this::binary);
  }

  private Expression binary(Token operator, Expression left, Expression right) {
    return check.checked(new Binary(operator.text(), left, right, operator.position()));
  }

  /** Parses a filter in braces. An empty one matches every span. */
  Expression filter() {
    tokens.expect("{");
    Expression condition = new Literal(Value.of(true), tokens.peek().position());
    if (!tokens.nextIs("}")) {
      condition = expression();
      check.mustBe(Field.ValueType.BOOL, condition, "a filter needs a condition");
    }
    tokens.expect("}");
    return condition;
  }

  private Expression comparison() {
    return tokens.operations(
        COMPARISONS,
        this::sum,
        (operator, left, right) ->
            operator.text().endsWith("~")
                ? check.matches(left, operator, right)
                : binary(operator, id(left, right), id(right, left)));
  }

  /** Ids compare as numbers: a string beside an id gets the case and leading zeros of the field. */
  private static Expression id(Expression of, Expression other) {
    if (!(other instanceof FieldOf field
            && field.field() instanceof Intrinsic intrinsic
            && of instanceof Literal literal
            && literal.value() instanceof Value.TextValue text)
        || text.value().isEmpty()) {
      return of;
    }
    String digits = FieldResolver.withoutZeros(text.value().toLowerCase(Locale.ROOT));
    String id =
        switch (intrinsic) {
          case TRACE_ID, LINK_TRACE_ID -> digits;
          case SPAN_ID, PARENT_ID, LINK_SPAN_ID ->
              "0".repeat(Math.max(0, 16 - digits.length())) + digits;
          default -> text.value();
        };
    return new Literal(new Value.TextValue(id), of.position());
  }

  Expression sum() {
    return tokens.operations(SUMS, this::not, this::binary);
  }

  private Expression not() {
    if (tokens.nextIs("!")) {
      Token operator = tokens.next();
      tokens.enter();
      Expression negated = check.checked(new Expression.Not(not(), operator.position()));
      tokens.leave();
      return negated;
    }
    return product();
  }

  private Expression product() {
    return tokens.operations(PRODUCTS, this::power, this::binary);
  }

  private Expression power() {
    Expression base = unit();
    if (!tokens.nextIs("^")) {
      return base;
    }
    Token operator = tokens.next();
    tokens.enter();
    Expression power = binary(operator, base, power());
    tokens.leave();
    return power;
  }

  private Expression unit() {
    tokens.enter();
    Expression unit = deeperUnit();
    tokens.leave();
    return unit;
  }

  private Expression deeperUnit() {
    if (tokens.accept("(")) {
      Expression inner = expression();
      tokens.expect(")");
      return inner;
    }
    if (tokens.nextIs("-")) {
      Token minus = tokens.next();
      return check.checked(new Expression.Minus(unit(), minus.position()));
    }
    Token token = tokens.peek();
    Optional<Value> literal = literal(token);
    if (literal.isPresent()) {
      tokens.next();
      return new Literal(literal.get(), token.position());
    }
    return new FieldOf(field(), token.position());
  }

  /** Parses an attribute or intrinsic field. */
  public Field field() {
    Token token = tokens.peek();
    if (token.kind() == Token.Kind.ATTRIBUTE) {
      tokens.next();
      return Scope.read(token.text());
    }
    if (token.kind() == Token.Kind.WORD) {
      Field field =
          Intrinsic.named(token.text())
              .orElseThrow(
                  () ->
                      tokens.error(
                          token,
                          "\""
                              + token.text()
                              + "\" is not an intrinsic field; an attribute needs a scope or a dot,"
                              + " as in ."
                              + token.text()));
      tokens.next();
      return field;
    }
    throw tokens.expected("an attribute, an intrinsic field or a value");
  }

  /** Returns the value of a literal, or empty for other tokens. */
  Optional<Value> literal(Token token) {
    return switch (token.kind()) {
      case STRING -> Optional.of(new Value.TextValue(token.text()));
      case INTEGER, REAL, DURATION -> Optional.of(number(token));
      case WORD -> word(token.text());
      default -> Optional.empty();
    };
  }

  private Value number(Token token) {
    try {
      return switch (token.kind()) {
        case INTEGER -> new Value.IntValue(Long.parseLong(token.text()));
        case REAL -> new Value.FloatValue(Double.parseDouble(token.text()));
        default ->
            new Value.IntValue(
                DurationText.nanos(token.text(), DurationText.Syntax.TRACEQL)
                    .orElseThrow(NumberFormatException::new));
      };
    } catch (NumberFormatException e) {
      throw tokens.error(token, "\"" + token.text() + "\" is neither a number nor a duration");
    }
  }

  private static Optional<Value> word(String word) {
    return switch (word) {
      case "true" -> Optional.of(Value.of(true));
      case "false" -> Optional.of(Value.of(false));
      case "nil" -> Optional.of(new Value.NilValue());
      case "ok", "error", "unset" ->
          Optional.of(new Value.StatusValue(Status.Code.valueOf(word.toUpperCase(Locale.ROOT))));
      case "unspecified", "internal", "server", "client", "producer", "consumer" ->
          Optional.of(new Value.KindValue(SpanKind.valueOf(word.toUpperCase(Locale.ROOT))));
      case "minInt" -> Optional.of(new Value.IntValue(Long.MIN_VALUE));
      case "maxInt" -> Optional.of(new Value.IntValue(Long.MAX_VALUE));
      default -> Optional.empty();
    };
  }
}
