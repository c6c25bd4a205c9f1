package io.meshspan.backend.api.parameters;

import io.meshspan.log.text.DurationText;

/** Parses parameters that are durations in Go's format, except negative ones. */
public final class GoDuration {
  private GoDuration() {}

  /**
   * Returns whole nanoseconds, rounded down.
   *
   * @param name of the parameter, for the error message
   * @throws InvalidParameterException when the text is not a duration of 0 to 292 years
   */
  public static long nanos(String name, String text) {
    String unsigned = text.startsWith("+") ? text.substring(1) : text;
    return DurationText.nanos(unsigned.equals("0") ? "0s" : unsigned, DurationText.Syntax.GO)
        .orElseThrow(
            () ->
                new InvalidParameterException(
                    "unable to parse param '%s': \"%s\" is not a duration such as 1.5s, 100ms, 200us or 1h2m"
                        .formatted(name, text)));
  }
}
