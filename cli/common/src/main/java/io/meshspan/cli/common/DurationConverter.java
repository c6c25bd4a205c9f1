package io.meshspan.cli.common;

import io.meshspan.log.text.DurationText;
import java.time.Duration;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses durations such as {@code 90s}, {@code 5m} or {@code 1h}. */
public class DurationConverter implements ITypeConverter<Duration> {
  private final Pattern format;
  private final String examples;

  public DurationConverter() {
    this("[1-9][0-9]{0,5}[smh]", "90s, 5m or 1h");
  }

  private DurationConverter(String format, String examples) {
    this.format = Pattern.compile(format);
    this.examples = examples;
  }

  @Override
  public Duration convert(String text) {
    if (!format.matcher(text).matches()) {
      throw new TypeConversionException("\"" + text + "\" is not a time like " + examples);
    }
    return DurationText.parse(text).orElse(Duration.ofNanos(Long.MAX_VALUE)); // over 292 years
  }

  /** Parses delays such as {@code 200ms} or {@code 2s}. */
  public static final class Delay extends DurationConverter {
    public Delay() {
      super("[1-9][0-9]{0,5}(ms|s)", "200ms or 2s");
    }
  }

  /** Parses retention times such as {@code 90m}, {@code 36h} or {@code 14d}. */
  public static final class Retention extends DurationConverter {
    public Retention() {
      super("[1-9][0-9]{0,4}[mhd]", "90m, 36h or 14d, with at most five digits");
    }
  }
}
