package io.meshspan.sdk.export;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Parses the header {@code Retry-After}: seconds, or a date in one of three formats. Source: RFC
 * 9110, sections 5.6.7 and 10.2.3.
 */
final class RetryAfter {
  private static final Duration MAX_DELAY = Duration.ofDays(3_650);
  private static final int MAX_DIGITS = 8;
  private static final int FIRST_YEAR = 1994; // the earliest year with two digits

  private static final List<DateTimeFormatter> DATES =
      List.of(
          DateTimeFormatter.RFC_1123_DATE_TIME,
          new DateTimeFormatterBuilder()
              .appendPattern("EEEE, dd-MMM-")
              .appendValueReduced(ChronoField.YEAR, 2, 2, FIRST_YEAR)
              .appendPattern(" HH:mm:ss 'GMT'")
              .toFormatter(Locale.US)
              .withZone(ZoneOffset.UTC),
          DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.US)
              .withZone(ZoneOffset.UTC));

  private RetryAfter() {}

  /**
   * The delay; zero if the header is missing or invalid.
   *
   * @param value the header's value; may be null
   * @param date the response's {@code Date}, which corrects for clock differences; may be null
   * @param now used if there is no {@code Date}
   */
  static Duration delay(String value, String date, Instant now) {
    if (value == null) {
      return Duration.ZERO;
    }
    String text = value.strip();
    if (text.matches("[0-9]+")) {
      return text.length() > MAX_DIGITS ? MAX_DELAY : Duration.ofSeconds(Long.parseLong(text));
    }
    Instant sent = Optional.ofNullable(date).flatMap(RetryAfter::instant).orElse(now);
    return instant(text)
        .map(until -> Duration.between(sent, until))
        .filter(delay -> !delay.isNegative())
        .orElse(Duration.ZERO);
  }

  private static Optional<Instant> instant(String text) {
    for (DateTimeFormatter each : DATES) {
      try {
        return Optional.of(each.parse(text.strip(), Instant::from));
      } catch (DateTimeException e) {
        // Try the next format.
      }
    }
    return Optional.empty();
  }
}
