package io.meshspan.spring;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Finds the path template of an outgoing request. Spring calls any string a template, including one
 * that the application has concatenated with IDs.
 */
final class UrlTemplate {
  /** Spring removes only the origins of {@code http} and {@code https}. */
  private static final Pattern ORIGIN = Pattern.compile("^/[^/]*://[^/]*");

  private static final Pattern AFTER_PATH = Pattern.compile("[?#;]");
  private static final Pattern VARIABLE = Pattern.compile("\\{[^{}]*}");

  /** Matches {@code 4711}, {@code a1b2c3} and addresses, but not {@code v2} or {@code oauth2}. */
  private static final Pattern ID = Pattern.compile("^[0-9]|[0-9](?:[^0-9]*+[0-9]){2}|[@%]");

  private UrlTemplate() {}

  /**
   * Returns the path if it has a variable and no segment that looks like an ID; otherwise null.
   *
   * @param uri the value of Spring's key {@code uri}
   */
  static String of(String uri) {
    String path = AFTER_PATH.split(ORIGIN.matcher(uri).replaceFirst(""), 2)[0];
    String literal = VARIABLE.matcher(path).replaceAll("_");
    return literal.equals(path)
            || Arrays.stream(literal.split("/", -1)).anyMatch(each -> ID.matcher(each).find())
        ? null
        : path;
  }
}
