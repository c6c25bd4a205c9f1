package io.meshspan.backend.api.tempo;

import io.meshspan.backend.api.parameters.GoDuration;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/** The parameters of metrics queries. */
final class TempoMetricsParameters {
  private static final long DEFAULT_RANGE_NANOS = Duration.ofHours(1).toNanos();
  private static final int MAX_SECONDS_DIGITS = 10;
  private static final int MAX_SCALE = 100;
  private static final int DEFAULT_STEPS = 240;
  private static final long MIN_STEP_NANOS = Duration.ofMillis(50).toNanos();
  private static final long[] ROUND_STEPS_SECONDS = {3_600, 300, 60, 15, 5, 1};

  private final QueryParameters parameters;
  private final long end;
  private final long start;

  TempoMetricsParameters(QueryParameters parameters) {
    this.parameters = parameters;
    long now = nanos(Instant.now());
    this.end = time("end", now);
    long since = parameters.duration("since", DEFAULT_RANGE_NANOS);
    this.start = time("start", Math.min(end, now) - since);
  }

  MetricsRequest range() {
    long step =
        parameters.text("step").map(TempoMetricsParameters::step).orElseGet(this::defaultStep);
    return MetricsRequest.range(
        query(), start, end, step, number("exemplars"), number("maxSeries"));
  }

  MetricsRequest instant() {
    return MetricsRequest.instant(query(), start, end);
  }

  private String query() {
    return parameters.text("q", "query").orElse("");
  }

  private long number(String name) {
    return Math.max(0, parameters.integer(name).orElse(0));
  }

  /**
   * A time in nanoseconds since 1970. Numbers with a dot or up to ten digits are seconds, longer
   * ones nanoseconds; other texts are RFC 3339.
   */
  private long time(String name, long defaultNanos) {
    String text = parameters.text(name).orElse("");
    try {
      if (text.isEmpty()) {
        return defaultNanos;
      }
      if (text.indexOf(':') >= 0) {
        return nanos(OffsetDateTime.parse(text).toInstant());
      }
      boolean isSeconds = text.indexOf('.') >= 0 || text.length() <= MAX_SECONDS_DIGITS;
      return isSeconds ? nanosOfSeconds(text) : Long.parseLong(text);
    } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
      throw new InvalidParameterException(
          "could not parse '"
              + name
              + "' parameter: \""
              + text
              + "\" is not a time: use seconds or nanoseconds since 1970, or 2026-01-31T12:00:00Z");
    }
  }

  private static long nanos(Instant instant) {
    return ChronoUnit.NANOS.between(Instant.EPOCH, instant);
  }

  private static long nanosOfSeconds(String text) {
    BigDecimal seconds = new BigDecimal(text);
    if (Math.abs((long) seconds.scale()) > MAX_SCALE) { // 1e400000000 would take minutes to convert
      throw new ArithmeticException(text + " is out of range");
    }
    return seconds.movePointRight(9).toBigInteger().longValueExact();
  }

  private static long step(String text) {
    try {
      return nanosOfSeconds(text);
    } catch (NumberFormatException | ArithmeticException e) {
      return GoDuration.nanos("step", text);
    }
  }

  /** A step of round length that gives about 240 steps. */
  private long defaultStep() {
    long step = (end - start) / DEFAULT_STEPS;
    if (end - start < Duration.ofMinutes(1).toNanos()) {
      return Math.max(MIN_STEP_NANOS, step - step % MIN_STEP_NANOS);
    }
    for (long seconds : ROUND_STEPS_SECONDS) {
      long unit = TimeUnit.SECONDS.toNanos(seconds);
      if (step > unit) {
        return step - step % unit;
      }
    }
    return TimeUnit.SECONDS.toNanos(1);
  }
}
