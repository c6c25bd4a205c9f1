package io.meshspan.backend.receive.logs;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The severity ranges of OpenTelemetry's log data model, in ascending order. */
public enum LogSeverity {
  UNSPECIFIED,
  TRACE,
  DEBUG,
  INFO,
  WARN,
  ERROR,
  FATAL;

  private static final List<LogSeverity> RANGES = List.of(TRACE, DEBUG, INFO, WARN, ERROR, FATAL);
  private static final int NUMBERS_PER_RANGE = 4;
  private static final Pattern SUFFIX = Pattern.compile("\\+?\\d$");

  /** Returns the range of a severity number, or else that of a level's name. */
  public static LogSeverity of(long number, String text) {
    if (number > 0 && (number - 1) / NUMBERS_PER_RANGE < RANGES.size()) {
      return RANGES.get((int) (number - 1) / NUMBERS_PER_RANGE);
    }
    // The names of OpenTelemetry (ERROR2), Go (ERROR+2), syslog, java.util.logging, .NET and zap.
    return switch (SUFFIX.matcher(text.strip().toUpperCase(Locale.ROOT)).replaceFirst("")) {
      case "TRACE", "FINEST", "VERBOSE" -> TRACE;
      case "DEBUG", "FINE", "FINER", "CONFIG" -> DEBUG;
      case "INFO", "INFORMATION", "INFORMATIONAL", "NOTICE" -> INFO;
      case "WARN", "WARNING", "WRN" -> WARN;
      case "ERROR", "ERR", "SEVERE", "CRIT", "ALERT", "DPANIC" -> ERROR;
      case "FATAL", "FTL", "CRITICAL", "PANIC", "EMERG", "EMERGENCY" -> FATAL;
      default -> UNSPECIFIED;
    };
  }

  boolean isAtLeast(LogSeverity other) {
    return compareTo(other) >= 0;
  }
}
