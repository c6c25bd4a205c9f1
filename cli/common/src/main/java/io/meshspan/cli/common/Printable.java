package io.meshspan.cli.common;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes text from spans, files and backends safe for a terminal. Control characters could steer it,
 * and direction characters could reverse what follows them.
 */
public final class Printable {
  private static final String DIRECTION =
      "\\x{061C}\\x{200E}\\x{200F}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}";
  private static final Pattern IN_TEXT =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}" + DIRECTION + "]");

  /** JSON's strings have escaped the rest, and its layout needs line breaks. */
  private static final Pattern IN_JSON =
      Pattern.compile("[\\x7f-\\x9f\\p{Cs}\\p{Zl}\\p{Zp}" + DIRECTION + "]");

  private Printable() {}

  /** One line: tabs and line breaks become spaces, other such characters an escape as in JSON. */
  public static String line(String text) {
    return escape(IN_TEXT, text.replaceAll("[\\t\\r\\n]", " "));
  }

  /** The same JSON value. */
  public static String json(String json) {
    return escape(IN_JSON, json);
  }

  private static String escape(Pattern unsafe, String text) {
    return unsafe
        .matcher(text)
        .replaceAll(
            each -> Matcher.quoteReplacement("\\u%04x".formatted((int) each.group().charAt(0))));
  }
}
