package io.meshspan.backend.api.jaeger.filter;

import com.google.re2j.Pattern;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.proto.jaeger.expression.Call;
import io.meshspan.proto.jaeger.expression.Expression;
import io.meshspan.proto.jaeger.expression.ScalarList;
import io.meshspan.query.search.SpanFilter;
import io.meshspan.query.traceql.parse.RegexCompiler;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.model.AttributeValue;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Validates a filter and compiles it. A comparison with a missing value is false, even {@code ne}
 * and {@code not_in}; only {@code not} makes it true.
 */
public final class FilterCompiler {
  /** Jaeger's limit. */
  private static final int MAX_DEPTH = 20;

  private static final int MAX_PATTERNS = 32;

  private final Set<Place> bound = EnumSet.noneOf(Place.class);
  private int patterns;

  private FilterCompiler() {}

  private enum Operator {
    AND,
    OR,
    NOT,
    EQ,
    NE,
    GT,
    LT,
    GTE,
    LTE,
    REGEX,
    EXISTS,
    IN,
    NOT_IN,
    SOME
  }

  /** A condition, and the weaker predicate that is pushed down to the store. */
  private record Condition(Predicate<Binding> predicate, SpanPredicate pushdown) {}

  /**
   * Compiles a filter.
   *
   * @throws InvalidParameterException if any part of it is invalid
   */
  public static SpanFilter compile(Call filter) {
    Condition condition = new FilterCompiler().call(filter, 1);
    return new SpanFilter(
        condition.pushdown(), span -> condition.predicate().test(Binding.of(span)));
  }

  static InvalidParameterException invalid(String why) {
    return new InvalidParameterException("invalid filter: " + why);
  }

  private Condition call(Call call, int depth) {
    if (depth > MAX_DEPTH) {
      throw invalid("calls are nested more than " + MAX_DEPTH + " levels deep");
    }
    Operator operator = OperandType.named(call.getOp(), List.of(Operator.values()));
    List<Expression> args = call.getArgsList();
    checkArity(operator, args.size());
    Expression first = args.get(0);
    return switch (operator) {
      case AND, OR -> join(operator, args.stream().map(each -> nested(each, depth)).toList());
      case NOT ->
          new Condition(nested(first, depth).predicate().negate(), SpanPredicate.anything());
      case SOME -> some(first, args.get(1), depth);
      // OTLP does not distinguish an empty field from a missing one.
      case EXISTS ->
          any(Operand.reference(first), value -> first.hasAttr() || !value.text().isEmpty());
      case REGEX -> regex(Operand.reference(first), args.get(1));
      case IN, NOT_IN -> membership(operator, Operand.compared(first), args.get(1).getList());
      case EQ, NE -> comparison(operator, first, args.get(1), order -> order == 0);
      case GT -> comparison(operator, first, args.get(1), order -> order > 0);
      case LT -> comparison(operator, first, args.get(1), order -> order < 0);
      case GTE -> comparison(operator, first, args.get(1), order -> order >= 0);
      case LTE -> comparison(operator, first, args.get(1), order -> order <= 0);
    };
  }

  private static void checkArity(Operator operator, int count) {
    boolean takesMore = operator == Operator.AND || operator == Operator.OR;
    int minArguments = operator == Operator.NOT || operator == Operator.EXISTS ? 1 : 2;
    if (count < minArguments || (count > minArguments && !takesMore)) {
      throw invalid(
          "\"%s\" takes %s%s, not %s"
              .formatted(
                  OperandType.lowerCaseName(operator),
                  minArguments == 1 ? "one argument" : "two arguments",
                  takesMore ? " or more" : "",
                  count));
    }
  }

  private Condition nested(Expression term, int depth) {
    if (!term.hasCall()) {
      throw invalid("each condition of and, or, not and some must be a \"call\"");
    }
    return call(term.getCall(), depth + 1);
  }

  private static Condition join(Operator operator, List<Condition> parts) {
    List<SpanPredicate> pushdown = parts.stream().map(Condition::pushdown).toList();
    return operator == Operator.AND
        ? new Condition(
            at -> parts.stream().allMatch(part -> part.predicate().test(at)),
            new SpanPredicate.All(pushdown))
        : new Condition(
            at -> parts.stream().anyMatch(part -> part.predicate().test(at)),
            new SpanPredicate.Any(pushdown));
  }

  private Condition some(Expression collection, Expression condition, int depth) {
    if (!collection.hasNested()) {
      throw invalid("the first argument of \"some\" must be \"nested\"");
    }
    Place level =
        OperandType.named(collection.getNested().getLevel(), List.of(Place.EVENT, Place.LINK));
    if (!bound.add(level)) {
      throw invalid("\"some\" is inside another of the same level");
    }
    Condition inner = nested(condition, depth);
    bound.remove(level);
    return new Condition(at -> at.each(level).anyMatch(inner.predicate()), inner.pushdown());
  }

  private Condition regex(Operand subject, Expression pattern) {
    if (!pattern.hasScalar()) {
      throw invalid("the second argument of \"regex\" must be a \"scalar\"");
    }
    subject.type().checkComparableWith(OperandType.STRING);
    OperandType.declared(pattern.getScalar().getType()).checkComparableWith(OperandType.STRING);
    String text = pattern.getScalar().getValue();
    if (++patterns > MAX_PATTERNS) {
      throw invalid("it has more than " + MAX_PATTERNS + " regular expressions");
    }
    try {
      Pattern compiled = RegexCompiler.compile(text, 0);
      return any(subject, value -> compiled.matcher(value.text()).find());
    } catch (IllegalArgumentException e) {
      throw invalid("\"" + text + "\": " + e.getMessage());
    }
  }

  private static Condition membership(Operator operator, Operand subject, ScalarList list) {
    if (list.getValuesCount() == 0) {
      throw invalid("the second argument of in and not_in must be a \"list\" with values");
    }
    OperandType type = constantType(subject, list.getType());
    if (type == OperandType.ANY) {
      throw invalid("a list that is compared with an attribute needs a \"type\"");
    }
    Set<AttributeValue> values =
        list.getValuesList().stream().map(type::parse).collect(Collectors.toSet());
    return operator == Operator.IN
        ? any(subject, values::contains)
        : none(subject, values::contains);
  }

  private static Condition comparison(
      Operator operator, Expression left, Expression right, IntPredicate order) {
    if (left.hasScalar() && !right.hasScalar()) {
      return comparison(operator, right, left, reversed -> order.test(-reversed));
    }
    Operand subject = Operand.compared(left);
    Operand other = Operand.compared(right);
    boolean isEquality = operator == Operator.EQ || operator == Operator.NE;
    if (!isEquality) {
      subject.type().checkOrdered();
      other.type().checkOrdered();
    }
    if (!right.hasScalar()) {
      return ofReferences(operator, subject, other, order);
    }
    OperandType type = constantType(subject, right.getScalar().getType());
    String text = right.getScalar().getValue();
    Predicate<AttributeValue> accepts =
        isEquality ? FilterValues.equalTo(type, text) : FilterValues.compareTo(type, text, order);
    return operator == Operator.NE ? none(subject, accepts) : any(subject, accepts);
  }

  private static Condition ofReferences(
      Operator operator, Operand left, Operand right, IntPredicate order) {
    left.type().checkComparableWith(right.type());
    Condition present =
        join(Operator.AND, List.of(any(left, value -> true), any(right, value -> true)));
    Predicate<Binding> predicate =
        at ->
            left.values()
                .apply(at)
                .anyMatch(
                    a -> right.values().apply(at).anyMatch(b -> FilterValues.compare(a, b, order)));
    return new Condition(
        operator == Operator.NE ? present.predicate().and(predicate.negate()) : predicate,
        present.pushdown());
  }

  /** A constant has the type of the field that it is compared with, else the declared one. */
  private static OperandType constantType(Operand subject, String declared) {
    OperandType type = OperandType.declared(declared);
    subject.type().checkComparableWith(type);
    return subject.type() == OperandType.ANY ? type : subject.type();
  }

  private static Condition any(Operand subject, Predicate<AttributeValue> accepts) {
    return new Condition(
        at -> subject.values().apply(at).anyMatch(accepts), subject.pushdown().apply(accepts));
  }

  private static Condition none(Operand subject, Predicate<AttributeValue> accepts) {
    Condition other = any(subject, accepts.negate());
    return new Condition(
        other.predicate().and(any(subject, accepts).predicate().negate()), other.pushdown());
  }
}
