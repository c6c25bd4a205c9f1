package io.meshspan.backend.api.mcp;

import io.meshspan.backend.api.parameters.GoDuration;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the arguments {@code start} and {@code end}. Times are nanoseconds since 1970. */
final class TimeArgument {
  private static final Pattern FROM_NOW = Pattern.compile("(?i:now)\\s*([+-])(.+)");
  private static final Pattern AGO = Pattern.compile("-(.+)|(.+)\\sago");

  /** Seconds, milliseconds, microseconds or nanoseconds. */
  private static final Pattern UNIX_TIME = Pattern.compile("\\d{10}(?:\\d{3}){0,3}");

  private static final Pattern QUANTITY =
      Pattern.compile("(\\d{1,19}(?:\\.\\d{1,19})?)\\s*([a-z]+)\\s*");

  private TimeArgument() {}

  /**
   * Parses RFC 3339, Unix time, {@code now}, {@code now-1h}, {@code 1h ago} or a duration such as
   * {@code 7d}. A time before 1970 gives 0.
   *
   * @param reference the time from which a duration counts back
   * @throws InvalidParameterException with the accepted forms
   */
  static long parse(String name, String text, long now, long reference) {
    try {
      return Math.max(0, parse(text.strip(), now, reference));
    } catch (DateTimeException
        | ArithmeticException
        | NumberFormatException
        | InvalidParameterException e) {
      throw new InvalidParameterException(
          name
              + ": \""
              + SafeText.truncate(text, ToolResult.SHORT_VALUE)
              + "\" is not a time with a zone (2026-03-01T14:02:00Z), a time from now (now, now-1h)"
              + " or a duration in s, m, h, d or w (90s, 7d)");
    }
  }

  private static long parse(String text, long now, long reference) {
    if (text.equalsIgnoreCase("now")) {
      return now;
    }
    Matcher fromNow = FROM_NOW.matcher(text);
    if (fromNow.matches()) {
      long nanos = duration(fromNow.group(2));
      return Math.addExact(now, fromNow.group(1).equals("+") ? nanos : -nanos);
    }
    Matcher ago = AGO.matcher(text);
    if (ago.matches()) {
      return now - duration(ago.group(ago.group(1) != null ? 1 : 2));
    }
    if (UNIX_TIME.matcher(text).matches()) {
      return Long.parseLong(text + "0".repeat(19 - text.length()));
    }
    if (text.contains(":")) {
      Instant time = OffsetDateTime.parse(text.replace(' ', 'T')).toInstant();
      return time.isBefore(Instant.EPOCH) ? 0 : ChronoUnit.NANOS.between(Instant.EPOCH, time);
    }
    return reference - duration(text);
  }

  private static long duration(String text) {
    return GoDuration.nanos(
        "duration", QUANTITY.matcher(text.strip()).replaceAll(TimeArgument::inGoUnits));
  }

  private static String inGoUnits(MatchResult quantity) {
    BigDecimal count = new BigDecimal(quantity.group(1));
    String unit = quantity.group(2);
    return switch (unit) {
      case "w", "week", "weeks" -> count.multiply(BigDecimal.valueOf(7 * 24)).toPlainString() + "h";
      case "d", "day", "days" -> count.multiply(BigDecimal.valueOf(24)).toPlainString() + "h";
      case "hr", "hrs", "hour", "hours" -> quantity.group(1) + "h";
      case "min", "mins", "minute", "minutes" -> quantity.group(1) + "m";
      case "sec", "secs", "second", "seconds" -> quantity.group(1) + "s";
      default -> quantity.group(1) + unit;
    };
  }
}
