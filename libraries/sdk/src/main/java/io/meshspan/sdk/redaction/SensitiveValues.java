package io.meshspan.sdk.redaction;

import io.opentelemetry.api.common.KeyValue;
import io.opentelemetry.api.common.Value;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The sensitive values of one span, which are replaced wherever they occur in its texts, such as an
 * exception's message. Ignores letter case. Values of fewer than {@value #MIN_LENGTH} characters
 * are ignored, since they occur in every text; those of fewer than {@value #MIN_PART} match whole
 * words only. Also finds values that are percent-encoded in URLs. Immutable.
 */
final class SensitiveValues {
  private static final int MIN_LENGTH = 3;
  private static final int MIN_PART = 8;
  private static final int MAX_DEPTH = 100;

  private final List<Match> longestFirst;

  /**
   * A value to find.
   *
   * @param isTruncated whether the value was cut to the attribute limit: a text may contain more of
   *     it
   */
  private record Match(String value, boolean isTruncated, String replacement) {
    /** The length of the match at a position; 0 if none. */
    int matchLength(String text, int at) {
      if (isTruncated) {
        return text.regionMatches(true, at, value, 0, value.length())
                && (value.length() >= MIN_PART || isWordBoundary(text, at - 1))
            ? text.length() - at // its end is unknown
            : 0;
      }
      int length = Math.min(value.length(), text.length() - at);
      boolean isCut = length < value.length(); // the text may be truncated within the value
      if ((isCut && length < MIN_PART) || !text.regionMatches(true, at, value, 0, length)) {
        return 0;
      }
      boolean isFound =
          value.length() >= MIN_PART
              || (isWordBoundary(text, at - 1) && isWordBoundary(text, at + length));
      return isFound ? length : 0;
    }

    private static boolean isWordBoundary(String text, int at) {
      return at < 0 || at >= text.length() || !Character.isLetterOrDigit(text.charAt(at));
    }
  }

  private SensitiveValues(List<Match> longestFirst) {
    this.longestFirst = longestFirst;
  }

  /**
   * Collects the values of sensitive attributes of any type.
   *
   * @param maxLength values of this length may have been truncated
   */
  static SensitiveValues of(Collection<?> values, int maxLength, RedactedValue replacement) {
    List<String> texts = new ArrayList<>();
    values.forEach(value -> collect(value, 0, texts));
    return new SensitiveValues(
        texts.stream()
            .filter(text -> text.length() >= MIN_LENGTH && !text.isBlank())
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .flatMap(text -> matches(text, text.length() >= maxLength, replacement.of(text)))
            .toList());
  }

  /** The value itself and its URL encodings. */
  private static Stream<Match> matches(String text, boolean isTruncated, String replacement) {
    String encoded = URLEncoder.encode(text, StandardCharsets.UTF_8);
    return Stream.of(text, encoded, encoded.replace("+", "%20"))
        .distinct()
        .map(each -> new Match(each, isTruncated, replacement));
  }

  /** Collects strings and numbers, but no booleans, which identify nobody. */
  private static void collect(Object value, int depth, List<String> texts) {
    if (depth > MAX_DEPTH) {
      return;
    }
    if (value instanceof String || value instanceof Number) {
      texts.add(value.toString());
    } else if (value instanceof List<?> list) {
      list.forEach(each -> collect(each, depth + 1, texts));
    } else if (value instanceof Value<?> wrapped) {
      collect(wrapped.getValue(), depth + 1, texts);
    } else if (value instanceof KeyValue entry) {
      collect(entry.getValue(), depth + 1, texts);
    }
  }

  /** Replaces the values in a text. Returns the same object if there are none. */
  String redact(String text) {
    StringBuilder replaced = new StringBuilder();
    int copied = 0;
    int at = 0;
    while (at < text.length()) {
      int next = at + 1;
      for (Match match : longestFirst) {
        int length = match.matchLength(text, at);
        if (length > 0) {
          replaced.append(text, copied, at).append(match.replacement());
          next = at + length;
          copied = next;
          break;
        }
      }
      at = next;
    }
    return copied == 0 ? text : replaced.append(text, copied, text.length()).toString();
  }

  /** Replaces the values in nested texts. */
  Value<?> redact(Value<?> value) {
    return redact(value, 0);
  }

  private Value<?> redact(Value<?> value, int depth) {
    if (depth > MAX_DEPTH) {
      return Value.empty(); // too deep for OTLP readers, too
    }
    return switch (value.getType()) {
      case STRING -> Value.of(redact((String) value.getValue()));
      case ARRAY ->
          Value.of(
              ((List<?>) value.getValue())
                  .stream().<Value<?>>map(each -> redact((Value<?>) each, depth + 1)).toList());
      case KEY_VALUE_LIST ->
          Value.of(
              ((List<?>) value.getValue())
                  .stream()
                      .map(each -> (KeyValue) each)
                      .map(each -> KeyValue.of(each.getKey(), redact(each.getValue(), depth + 1)))
                      .toArray(KeyValue[]::new));
      default -> value;
    };
  }
}
