package io.meshspan.backend.metrics;

/** Limits the length of label values, which clients control. */
final class LabelValues {
  private static final int MAX_CHARACTERS = 256;

  private LabelValues() {}

  static String truncate(String text) {
    if (text.length() <= MAX_CHARACTERS) {
      return text;
    }
    // Does not split a surrogate pair.
    int end =
        Character.isHighSurrogate(text.charAt(MAX_CHARACTERS - 1))
            ? MAX_CHARACTERS - 1
            : MAX_CHARACTERS;
    return text.substring(0, end);
  }
}
