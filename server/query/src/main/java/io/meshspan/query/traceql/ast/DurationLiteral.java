package io.meshspan.query.traceql.ast;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations such as {@code 1.5s}, {@code 1h30m} or {@code 2d}. */
public final class DurationLiteral {
  private static final Map<String, Long> NANOS =
      Map.of(
          "ns", 1L,
          "us", 1_000L,
          "µs", 1_000L,
          "ms", 1_000_000L,
          "s", 1_000_000_000L,
          "m", 60_000_000_000L,
          "h", 3_600_000_000_000L,
          "d", 86_400_000_000_000L,
          "w", 604_800_000_000_000L);
  private static final Pattern PART =
      Pattern.compile("(\\d{1,40}+(?:\\.\\d{0,40}+)?|\\.\\d{1,40}+)(ns|us|µs|ms|s|m|h|d|w)");

  private DurationLiteral() {}

  /**
   * Parses a duration into nanoseconds.
   *
   * @throws NumberFormatException if it is invalid or longer than 292 years
   */
  public static long nanos(String text) {
    Matcher part = PART.matcher(text);
    BigDecimal sum = BigDecimal.ZERO;
    int end = 0;
    while (part.region(end, text.length()).lookingAt()) {
      sum =
          sum.add(
              new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(NANOS.get(part.group(2)))));
      end = part.end();
    }
    if (end == 0 || end < text.length() || sum.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      throw new NumberFormatException(text);
    }
    return sum.longValue();
  }

  /** Formats a duration as Go does: {@code 1h0m2.5s}, {@code 268ms}, {@code 0s}. */
  public static String text(long nanos) {
    if (nanos == 0) {
      return "0s";
    }
    String sign = nanos < 0 ? "-" : "";
    BigDecimal left = BigDecimal.valueOf(nanos).abs();
    for (String unit : List.of("ns", "µs", "ms")) {
      BigDecimal next = BigDecimal.valueOf(NANOS.get(unit) * 1_000);
      if (left.compareTo(next) < 0) {
        return sign + plain(left.divide(BigDecimal.valueOf(NANOS.get(unit)))) + unit;
      }
    }
    StringBuilder text = new StringBuilder(sign);
    for (String unit : List.of("h", "m")) {
      BigDecimal[] parts = left.divideAndRemainder(BigDecimal.valueOf(NANOS.get(unit)));
      if (text.length() > sign.length() || parts[0].signum() > 0) {
        text.append(parts[0].toBigInteger()).append(unit);
      }
      left = parts[1];
    }
    return text.append(plain(left.divide(BigDecimal.valueOf(NANOS.get("s")))))
        .append("s")
        .toString();
  }

  private static String plain(BigDecimal number) {
    return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
  }
}
