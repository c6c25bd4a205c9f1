package io.meshspan.backend.family;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.store.model.AttributeValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Consumer;

/**
 * The values that the registry allows for an attribute.
 *
 * @param type the registry's word, such as {@code int[]}
 * @param errors the members that make a span an error
 */
record AttributeSchema(
    String name,
    String type,
    List<String> members,
    List<String> errors,
    double min,
    double max,
    boolean isSensitive) {
  private static final int MAX_QUOTED = 40;

  static AttributeSchema of(String name, JsonNode json) {
    return new AttributeSchema(
        name,
        json.path("type").asText(),
        json.path("members").findValuesAsText("value"),
        json.path("members")
            .valueStream()
            .filter(each -> each.path("error").asBoolean())
            .map(each -> each.path("value").asText())
            .toList(),
        json.path("min").asDouble(Double.NEGATIVE_INFINITY),
        json.path("max").asDouble(Double.POSITIVE_INFINITY),
        json.path("sensitive").asBoolean());
  }

  /** Checks a value. Zipkin's tags are all strings, so {@code hasTypes} is false for them. */
  void check(AttributeValue value, boolean hasTypes, Consumer<Violation> violations) {
    if (isSensitive) {
      return; // redaction has replaced the value
    }
    if (hasTypes && !hasType(value)) {
      violations.accept(
          new Violation(
              Violation.Type.WRONG_TYPE,
              name,
              () -> mustBe(value, members.isEmpty() ? "of type " + type : oneOfMembers())));
    } else if (!members.isEmpty() && !members.contains(value.text())) {
      violations.accept(
          new Violation(Violation.Type.UNKNOWN_VALUE, name, () -> mustBe(value, oneOfMembers())));
    } else if (value instanceof AttributeValue.LongValue number) {
      checkRange(value, (double) number.value(), violations);
    } else if (value instanceof AttributeValue.DoubleValue number) {
      checkRange(value, number.value(), violations);
    }
  }

  private void checkRange(AttributeValue value, double number, Consumer<Violation> violations) {
    if (number < min || number > max || !Double.isFinite(number)) {
      String allowed =
          number < min
              ? "at least " + plain(min)
              : number > max ? "at most " + plain(max) : "finite";
      violations.accept(
          new Violation(Violation.Type.OUT_OF_RANGE, name, () -> mustBe(value, allowed)));
    }
  }

  private boolean hasType(AttributeValue value) {
    return switch (type) {
      case "int" -> value instanceof AttributeValue.LongValue;
      // JavaScript has one type of number, and sends 1.0 as an integer.
      case "double" ->
          value instanceof AttributeValue.DoubleValue || value instanceof AttributeValue.LongValue;
      case "boolean" -> value instanceof AttributeValue.BoolValue;
      case "int[]" -> isListOf(AttributeValue.LongValue.class, value);
      case "string[]" -> isListOf(AttributeValue.StringValue.class, value);
      default -> value instanceof AttributeValue.StringValue;
    };
  }

  private static boolean isListOf(Class<?> element, AttributeValue value) {
    return value instanceof AttributeValue.ArrayValue list
        && list.values().stream().allMatch(element::isInstance);
  }

  private String oneOfMembers() {
    return "one of " + String.join(", ", members);
  }

  private String mustBe(AttributeValue value, String allowed) {
    String text =
        value instanceof AttributeValue.DoubleValue number
            ? Double.toString(number.value())
            : Texts.shortened(value.text(), MAX_QUOTED);
    String shown =
        value instanceof AttributeValue.StringValue
            ? "\"" + text + "\""
            : text.isEmpty() ? "empty" : text;
    return name + " is " + shown + ", but must be " + allowed;
  }

  private static String plain(double bound) {
    return BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString();
  }
}
