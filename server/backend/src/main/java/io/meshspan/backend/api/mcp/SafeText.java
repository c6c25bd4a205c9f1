package io.meshspan.backend.api.mcp;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes text from spans and clients safe to show. Lengths are in Unicode code points. */
final class SafeText {
  private static final Pattern WHITESPACE = Pattern.compile("[\\t\\v]");

  /** Scripts and emoji need the two joiners, which hide and reorder nothing. */
  private static final Pattern INVISIBLE =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}&&[^\\u200C\\u200D]]");

  private SafeText() {}

  /**
   * Replaces line breaks and tabs with spaces. Control characters, format characters such as those
   * that change the direction of text, and unpaired surrogates become {@code <U+202E>}.
   */
  static String oneLine(String text) {
    Matcher invisible = INVISIBLE.matcher(WHITESPACE.matcher(text).replaceAll(" "));
    return invisible.replaceAll(
        each -> String.format(Locale.ROOT, "<U+%04X>", each.group().codePointAt(0)));
  }

  static int length(String text) {
    return text.codePointCount(0, text.length());
  }

  /** Returns the start of a longer text, with the number of characters that are left out. */
  static String truncate(String text, int maxLength) {
    int excess = length(text) - maxLength;
    return excess <= 0
        ? text
        : text.substring(0, text.offsetByCodePoints(0, maxLength)) + "… [" + excess + " more cut]";
  }
}
