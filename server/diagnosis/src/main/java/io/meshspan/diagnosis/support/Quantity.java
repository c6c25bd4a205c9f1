package io.meshspan.diagnosis.support;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A number with its unit, such as {@code 90s}, {@code 100MiB} or {@code 25%}. */
public record Quantity(double value, Unit unit) {
  private static final Pattern NUMBER =
      Pattern.compile("(-?\\d{0,18}\\.?\\d{1,9}) *(%|B|[KMGT]iB)?");

  /** Times are in seconds, sizes in bytes, and shares from 0 to 1. */
  public enum Unit {
    NUMBER,
    TIME,
    SIZE,
    SHARE
  }

  /** Returns empty if the text is no quantity. */
  public static Optional<Quantity> parse(String text) {
    Matcher number = NUMBER.matcher(text);
    if (!number.matches()) {
      // "5M" may mean five million, or megabytes.
      return DurationText.parse(text)
          .filter(any -> !text.endsWith("M"))
          .map(time -> new Quantity(time.toMillis() / 1e3, Unit.TIME));
    }
    BigDecimal value = new BigDecimal(number.group(1));
    String unit = Objects.toString(number.group(2), "");
    return Optional.of(
        switch (unit) {
          case "" -> new Quantity(value.doubleValue(), Unit.NUMBER);
          case "%" -> new Quantity(value.movePointLeft(2).doubleValue(), Unit.SHARE);
          default ->
              new Quantity(
                  Math.scalb(value.doubleValue(), 10 * "BKMGT".indexOf(unit.charAt(0))), Unit.SIZE);
        });
  }

  /** Reads a validated value of a declaration. */
  public static Quantity of(JsonNode json) {
    return json.isNumber()
        ? new Quantity(json.asDouble(), Unit.NUMBER)
        : parse(json.asText()).orElseThrow();
  }
}
