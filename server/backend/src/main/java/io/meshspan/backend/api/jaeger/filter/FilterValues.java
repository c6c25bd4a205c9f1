package io.meshspan.backend.api.jaeger.filter;

import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.AttributeValue.BoolValue;
import io.meshspan.store.model.AttributeValue.DoubleValue;
import io.meshspan.store.model.AttributeValue.LongValue;
import io.meshspan.store.model.AttributeValue.StringValue;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Compares values. Integers and doubles compare as numbers; other different types never match. */
final class FilterValues {
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");

  private FilterValues() {}

  /** Equality with a constant. One without a type is read as the type of each stored value. */
  static Predicate<AttributeValue> equalTo(OperandType type, String text) {
    if (type != OperandType.ANY) {
      return compareTo(type, text, order -> order == 0);
    }
    AttributeValue number = type.parse(text);
    Optional<AttributeValue> bool = bool(text);
    return value ->
        value instanceof BoolValue
            ? bool.equals(Optional.of(value))
            : compare(value, number, order -> order == 0) || value.text().equals(text);
  }

  /** A comparison with a constant. A declared type matches only values of that type. */
  static Predicate<AttributeValue> compareTo(OperandType type, String text, IntPredicate order) {
    AttributeValue constant = type.parse(text);
    if (type == OperandType.ANY && isNumber(constant)) {
      // Zipkin's tags are all strings, and "9" must not exceed 500.
      return value ->
          compare(value instanceof StringValue ? type.parse(value.text()) : value, constant, order);
    }
    return value -> value.getClass() == constant.getClass() && compare(value, constant, order);
  }

  static boolean compare(AttributeValue left, AttributeValue right, IntPredicate order) {
    if (left instanceof LongValue a && right instanceof LongValue b) {
      return order.test(Long.compare(a.value(), b.value()));
    }
    if (isNumber(left) && isNumber(right)) {
      double a = toDouble(left);
      double b = toDouble(right);
      return !Double.isNaN(a) && !Double.isNaN(b) && order.test(a == b ? 0 : Double.compare(a, b));
    }
    return left.getClass() == right.getClass() && order.test(left.text().compareTo(right.text()));
  }

  static Optional<AttributeValue> number(String text) {
    if (!NUMBER.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new LongValue(Long.parseLong(text)));
    } catch (NumberFormatException notInteger) {
      return Optional.of(new DoubleValue(Double.parseDouble(text)));
    }
  }

  static Optional<AttributeValue> bool(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "t", "1" -> Optional.of(new BoolValue(true));
      case "false", "f", "0" -> Optional.of(new BoolValue(false));
      default -> Optional.empty();
    };
  }

  private static boolean isNumber(AttributeValue value) {
    return value instanceof LongValue || value instanceof DoubleValue;
  }

  private static double toDouble(AttributeValue number) {
    return number instanceof LongValue longValue
        ? (double) longValue.value()
        : ((DoubleValue) number).value();
  }
}
