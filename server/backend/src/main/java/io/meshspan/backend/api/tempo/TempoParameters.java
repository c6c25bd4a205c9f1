package io.meshspan.backend.api.tempo;

import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.store.TimeRange;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** The parameters that several endpoints share. */
final class TempoParameters {
  private static final long MAX_SECONDS = 0xFFFFFFFFL;

  private TempoParameters() {}

  /** {@code start} and {@code end} in seconds: both, or none for all time. */
  static TimeRange range(QueryParameters parameters) {
    OptionalLong start = seconds(parameters, "start");
    OptionalLong end = seconds(parameters, "end");
    if (start.isEmpty() && end.isEmpty()) {
      return TimeRange.ALWAYS;
    }
    if (start.orElse(0) >= end.orElse(0)) {
      throw new InvalidParameterException(
          "http parameter start must be before end. received start="
              + start.orElse(0)
              + " end="
              + end.orElse(0));
    }
    return new TimeRange(
        TimeUnit.SECONDS.toNanos(start.orElse(0)), TimeUnit.SECONDS.toNanos(end.orElse(0)));
  }

  private static OptionalLong seconds(QueryParameters parameters, String name) {
    OptionalLong seconds = parameters.integer(name);
    if (seconds.isPresent() && (seconds.getAsLong() < 0 || seconds.getAsLong() > MAX_SECONDS)) {
      throw new InvalidParameterException(
          "invalid "
              + name
              + ": \""
              + seconds.getAsLong()
              + "\" is not a time in seconds since 1970");
    }
    return seconds;
  }

  static int number(QueryParameters parameters, String name, int defaultValue, int min, int max) {
    long number = parameters.integer(name).orElse(defaultValue);
    if (number < min || number > max) {
      throw new InvalidParameterException(
          "invalid " + name + ": " + number + " is not from " + min + " to " + max);
    }
    return (int) number;
  }
}
