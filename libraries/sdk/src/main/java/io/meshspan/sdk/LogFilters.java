package io.meshspan.sdk;

import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdkBuilder;
import java.util.List;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/** Filters log records of OpenTelemetry's SDK that repeat what Meshspan logs itself. */
final class LogFilters {
  private static final Pattern OTHER_SIGNAL = Pattern.compile("Failed to export (?!(\\d+ )?span)");

  // Strong references: the log manager would otherwise discard the loggers with their filters.
  private static final List<Logger> EXPORTERS =
      loggers(
          "io.opentelemetry.exporter.otlp.internal.HttpExporter",
          "io.opentelemetry.exporter.otlp.internal.GrpcExporter");
  private static final List<Logger> CONFIGURATION =
      loggers(AutoConfiguredOpenTelemetrySdkBuilder.class.getName(), Pipeline.FILE_READER);
  private static final List<Logger> REMOTE_SAMPLER =
      loggers("io.opentelemetry.sdk.extension.trace.jaeger.sampler.JaegerRemoteSampler");

  private LogFilters() {}

  private static List<Logger> loggers(String... names) {
    return List.of(names).stream().map(Logger::getLogger).toList();
  }

  static void install() {
    // The exporters of all signals share these loggers.
    set(EXPORTERS, line -> OTHER_SIGNAL.matcher(String.valueOf(line.getMessage())).lookingAt());
    set(CONFIGURATION, line -> line.getLevel().intValue() > Level.INFO.intValue());
    set(REMOTE_SAMPLER, new RemoteSamplerLog(System::nanoTime));
  }

  private static void set(List<Logger> loggers, Filter filter) {
    for (Logger logger : loggers) {
      Filter current = logger.getFilter();
      Filter theirs = current instanceof Added earlier ? earlier.theirs() : current;
      logger.setFilter(new Added(theirs, filter));
    }
  }

  /**
   * Meshspan's filter behind that of the application.
   *
   * @param theirs null if the application has none
   */
  private record Added(Filter theirs, Filter ours) implements Filter {
    @Override
    public boolean isLoggable(LogRecord line) {
      return (theirs == null || theirs.isLoggable(line)) && ours.isLoggable(line);
    }
  }
}
