package io.meshspan.api.core;

import java.util.ArrayList;
import java.util.List;

/** Validates the values of span and event attributes. Counts rejected values; never throws. */
final class Checks {
  private Checks() {}

  static boolean isPresent(Telemetry telemetry, String where, Object value) {
    if (value == null) {
      telemetry.reject(Rejection.MISSING_VALUE, where);
      return false;
    }
    return true;
  }

  static boolean isInRange(Telemetry telemetry, String where, long value, long min, long max) {
    if (value < min || value > max) {
      telemetry.reject(
          value == TypedSpan.MISSING_WHOLE ? Rejection.MISSING_VALUE : Rejection.OUT_OF_RANGE,
          where);
      return false;
    }
    return true;
  }

  static boolean isInRange(
      Telemetry telemetry, String where, double value, double min, double max) {
    if (!isFinite(telemetry, where, value)) {
      return false;
    }
    if (value < min || value > max) {
      telemetry.reject(Rejection.OUT_OF_RANGE, where);
      return false;
    }
    return true;
  }

  static boolean isFinite(Telemetry telemetry, String where, double value) {
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      telemetry.reject(Rejection.NOT_A_NUMBER, where);
      return false;
    }
    return true;
  }

  static String truncate(Telemetry telemetry, String where, String text) {
    if (text.length() <= TypedSpan.MAX_TEXT_LENGTH) {
      return text;
    }
    telemetry.reject(Rejection.TOO_LONG, where);
    // Does not split a surrogate pair.
    int end = TypedSpan.MAX_TEXT_LENGTH;
    if (Character.isHighSurrogate(text.charAt(end - 1))) {
      end--;
    }
    return text.substring(0, end);
  }

  static List<Long> copyOf(Telemetry telemetry, String where, long[] numbers) {
    if (numbers.length > TypedSpan.MAX_LIST_SIZE) {
      telemetry.reject(Rejection.TOO_LONG, where);
    }
    Long[] copy = new Long[Math.min(numbers.length, TypedSpan.MAX_LIST_SIZE)];
    for (int i = 0; i < copy.length; i++) {
      copy[i] = numbers[i];
    }
    return List.of(copy);
  }

  /** Bounded, since the caller's collection may change concurrently, or throw. */
  static List<String> copyOf(Telemetry telemetry, String where, Iterable<?> texts) {
    List<String> copy = new ArrayList<>();
    try {
      for (Object text : texts) {
        if (copy.size() == TypedSpan.MAX_LIST_SIZE) {
          telemetry.reject(Rejection.TOO_LONG, where);
          break;
        }
        if (isPresent(telemetry, where, text)) {
          copy.add(truncate(telemetry, where, text.toString()));
        }
      }
    } catch (Throwable e) {
      telemetry.reject(Rejection.UNREADABLE, where);
    }
    return copy;
  }
}
