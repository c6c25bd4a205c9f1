package io.meshspan.log.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations such as {@code 500ms}, {@code 1.5s} or {@code 1h30m}. */
public final class DurationText {
  /** A notation, with its units. */
  public enum Syntax {
    /** Go's {@code time.ParseDuration}, as in Jaeger's and Tempo's APIs. */
    GO("(ns|us|µs|μs|ms|s|m|h)"),
    TRACEQL("(ns|us|µs|ms|s|m|h|d|w)"),
    SETTINGS(" *(ms|min|s|m|h|d|w) *");

    private final Pattern part;

    Syntax(String unit) {
      part = Pattern.compile("\\G(\\d{1,40}+(?:\\.\\d{0,40}+)?|\\.\\d{1,40}+)" + unit);
    }
  }

  private DurationText() {}

  /** Parses a setting, in any case, into whole milliseconds. */
  public static Optional<Duration> parse(String text) {
    return nanos(text.toLowerCase(Locale.ROOT), Syntax.SETTINGS)
        .map(nanos -> Duration.ofNanos(nanos).truncatedTo(ChronoUnit.MILLIS));
  }

  /** Whole nanoseconds, rounded down; empty unless the text is a duration of 0 to 292 years. */
  public static Optional<Long> nanos(String text, Syntax syntax) {
    BigDecimal sum = BigDecimal.ZERO;
    int end = 0;
    for (Matcher part = syntax.part.matcher(text); part.find(); end = part.end()) {
      long unit = unit(part.group(2)).getDuration().toNanos();
      sum = sum.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
    }
    return end > 0 && end == text.length() && sum.toBigInteger().bitLength() < Long.SIZE
        ? Optional.of(sum.longValue())
        : Optional.empty();
  }

  private static ChronoUnit unit(String symbol) {
    return switch (symbol) {
      case "ns" -> ChronoUnit.NANOS;
      case "ms" -> ChronoUnit.MILLIS;
      case "s" -> ChronoUnit.SECONDS;
      case "m", "min" -> ChronoUnit.MINUTES;
      case "h" -> ChronoUnit.HOURS;
      case "d" -> ChronoUnit.DAYS;
      case "w" -> ChronoUnit.WEEKS;
      default -> ChronoUnit.MICROS;
    };
  }

  /** Formats a duration as Go does: {@code -1.5ms}, {@code 1h0m2s}, {@code 0s}. */
  public static String format(long nanos) {
    Duration size = Duration.ofNanos(nanos).abs();
    long rest = size.minusMinutes(size.toMinutes()).toNanos();
    String sign = nanos < 0 ? "-" : "";
    if (nanos != 0 && size.toSeconds() == 0) {
      return sign
          + (rest < 1_000
              ? rest + "ns"
              : rest < 1_000_000 ? decimal(rest, 3) + "µs" : decimal(rest, 6) + "ms");
    }
    return sign
        + (size.toHours() > 0 ? size.toHours() + "h" : "")
        + (size.toMinutes() > 0 ? size.toMinutesPart() + "m" : "")
        + decimal(rest, 9)
        + "s";
  }

  private static String decimal(long number, int scale) {
    return BigDecimal.valueOf(number, scale).stripTrailingZeros().toPlainString();
  }
}
