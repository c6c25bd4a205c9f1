package io.meshspan.backend.api.parameters;

import java.math.BigDecimal;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats durations in Go's format: {@code 1.5s}, {@code 100ms}, {@code 1h2m}, {@code
 * 0}. Negative ones are not parsed.
 *
 * <p>Source: the documentation of Go's {@code time.ParseDuration}.
 */
public final class GoDuration {
  private static final Pattern PART =
      Pattern.compile("\\G(\\d{1,19}(?:\\.\\d{0,19})?|\\.\\d{1,19})(ns|us|µs|μs|ms|s|m|h)");
  private static final Map<String, Long> NANOS =
      Map.of(
          "ns", 1L,
          "us", 1_000L,
          "µs", 1_000L,
          "μs", 1_000L,
          "ms", 1_000_000L,
          "s", 1_000_000_000L,
          "m", 60_000_000_000L,
          "h", 3_600_000_000_000L);

  private GoDuration() {}

  /**
   * Returns whole nanoseconds, rounded down.
   *
   * @param name of the parameter, for the error message
   * @throws InvalidParameterException when the text is not a duration of 0 to 292 years
   */
  public static long nanos(String name, String text) {
    String unsigned = text.startsWith("+") ? text.substring(1) : text;
    if (unsigned.equals("0")) {
      return 0;
    }
    BigDecimal sum = BigDecimal.ZERO;
    Matcher part = PART.matcher(unsigned);
    int end = 0;
    while (part.find()) {
      long unit = NANOS.get(part.group(2));
      sum = sum.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
      end = part.end();
    }
    if (unsigned.isEmpty()
        || end != unsigned.length()
        || sum.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      throw new InvalidParameterException(
          "unable to parse param '"
              + name
              + "': \""
              + text
              + "\" is not a duration such as 1.5s, 100ms, 200us or 1h2m");
    }
    return sum.longValue();
  }

  /** Formats a duration as Go does: {@code -1.5ms}, {@code 1h0m2s}. */
  public static String format(long nanos) {
    String sign = nanos < 0 ? "-" : "";
    long size = Math.abs(nanos);
    if (size > 0 && size < NANOS.get("s")) {
      return sign
          + (size < 1_000
              ? size + "ns"
              : size < 1_000_000 ? decimal(size, 3) + "µs" : decimal(size, 6) + "ms");
    }
    long minutes = size / NANOS.get("m");
    return sign
        + (minutes >= 60 ? minutes / 60 + "h" : "")
        + (minutes > 0 ? minutes % 60 + "m" : "")
        + decimal(size % NANOS.get("m"), 9)
        + "s";
  }

  private static String decimal(long number, int scale) {
    return BigDecimal.valueOf(number, scale).stripTrailingZeros().toPlainString();
  }
}
