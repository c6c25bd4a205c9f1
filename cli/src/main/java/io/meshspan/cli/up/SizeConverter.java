package io.meshspan.cli.up;

import io.meshspan.backend.MessageLimit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses sizes such as {@code 512m}, {@code 20g} or {@code 1t} into bytes. */
abstract class SizeConverter implements ITypeConverter<Long> {
  private static final Pattern SIZE = Pattern.compile("([1-9][0-9]{0,5})([mgt])");

  private final long minBytes;
  private final long maxBytes;
  private final String expected;

  private SizeConverter(long minBytes, long maxBytes, String expected) {
    this.minBytes = minBytes;
    this.maxBytes = maxBytes;
    this.expected = expected;
  }

  /** Spans are deleted by file, and several files have to fit. */
  static final class Disk extends SizeConverter {
    Disk() {
      super(256L << 20, Long.MAX_VALUE, "512m, 20g or 1t, of at least 256m");
    }
  }

  static final class Message extends SizeConverter {
    Message() {
      super(1 << 20, MessageLimit.MAX_BYTES, "4m or 128m, from 1m to 1g");
    }
  }

  @Override
  public Long convert(String text) {
    Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
    if (size.matches()) {
      int shift =
          switch (size.group(2)) {
            case "m" -> 20;
            case "g" -> 30;
            default -> 40;
          };
      long bytes = Long.parseLong(size.group(1)) << shift;
      if (bytes >= minBytes && bytes <= maxBytes) {
        return bytes;
      }
    }
    throw new TypeConversionException("\"" + text + "\" is not a size like " + expected);
  }
}
