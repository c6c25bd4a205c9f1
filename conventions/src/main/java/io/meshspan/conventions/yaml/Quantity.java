package io.meshspan.conventions.yaml;

import io.meshspan.log.text.DurationText;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A number with its unit, such as {@code 90s}, {@code 100MiB} or {@code 25%}. */
public record Quantity(double value, Unit unit) {
  static final String DESCRIPTION =
      "a number without separators, such as 1000, 0.5, 25%, 90s or 1GiB";

  private static final Pattern NUMBER =
      Pattern.compile(
          "(-?(?:\\d{1,40}+\\.?\\d{0,40}+|\\.\\d{1,40})(?:[eE][-+]?\\d{1,3})?) *(%|B|[KMGT]iB)?");

  /** Times are in seconds, sizes in bytes, and shares from 0 to 1. */
  public enum Unit {
    NUMBER("a number without separators, such as 1000"),
    TIME("a time with its unit, such as 90s or 1h"),
    SIZE("a size with its unit, such as 500MiB"),
    SHARE("a share above 0 and up to 100%, such as 25%");

    /** What to write, for a message. */
    public final String description;

    Unit(String description) {
      this.description = description;
    }
  }

  /** Returns empty if the text is no finite quantity. */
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
    Quantity quantity =
        switch (unit) {
          case "" -> new Quantity(value.doubleValue(), Unit.NUMBER);
          case "%" -> new Quantity(value.movePointLeft(2).doubleValue(), Unit.SHARE);
          default ->
              new Quantity(
                  Math.scalb(value.doubleValue(), 10 * "BKMGT".indexOf(unit.charAt(0))), Unit.SIZE);
        };
    return Optional.of(quantity).filter(each -> Double.isFinite(each.value()));
  }

  /** Reads a text that has been validated. */
  public static Quantity of(String text) {
    return parse(text).orElseThrow();
  }
}
