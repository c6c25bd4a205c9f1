package io.meshspan.cli.findings;

import io.meshspan.log.text.DurationText;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a time in the past: a duration before now, the last such time of day, or a date. */
public final class SinceConverter implements ITypeConverter<Instant> {
  private final Clock clock;

  public SinceConverter() {
    this(Clock.system(ZoneId.systemDefault()));
  }

  SinceConverter(Clock clock) {
    this.clock = clock;
  }

  @Override
  public Instant convert(String text) {
    Instant now = clock.instant();
    Instant since;
    try {
      since = DurationText.parse(text.strip()).map(now::minus).orElseGet(() -> time(text.strip()));
    } catch (DateTimeException e) {
      throw new TypeConversionException(
          "\""
              + text
              + "\" is neither a duration like 30m or 2d, nor a time like 02:10, 2030-01-31 or"
              + " 2030-01-31T02:10Z");
    }
    if (since.isAfter(now)) {
      throw new TypeConversionException("\"" + text + "\" is in the future");
    }
    return since;
  }

  private Instant time(String text) {
    if (text.matches("\\d+[smhd]")) {
      return Instant.EPOCH; // over 292 years
    }
    return text.matches("\\d{4}-\\d\\d-\\d\\d")
        ? LocalDate.parse(text).atStartOfDay(clock.getZone()).toInstant()
        : EndConverter.parse(text, clock, -1);
  }
}
