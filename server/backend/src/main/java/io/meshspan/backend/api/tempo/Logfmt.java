package io.meshspan.backend.api.tempo;

import io.meshspan.backend.api.parameters.InvalidParameterException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Parses and formats logfmt, such as {@code service.name=checkout http.target="/a b"}. Quoted
 * values have the escapes of JSON, and {@code \'}. The page's {@code tags.js} reads the same.
 */
final class Logfmt {
  private final String name;
  private final String text;
  private int at;

  private Logfmt(String name, String text) {
    this.name = name;
    this.text = text;
  }

  /**
   * Parses pairs in their order. A key without a value has the value "".
   *
   * @param name of the parameter, for the error message
   * @throws InvalidParameterException when a key is missing or repeated, or a quote or an escape is
   *     invalid
   */
  static Map<String, String> parse(String name, String text) {
    Logfmt parser = new Logfmt(name, text);
    Map<String, String> pairs = new LinkedHashMap<>();
    while (parser.skipSpace()) {
      String key = parser.key();
      String value = parser.value();
      if (pairs.putIfAbsent(key, value) != null) {
        throw new InvalidParameterException(
            "invalid " + name + ": tag " + key + " has been set twice");
      }
    }
    return pairs;
  }

  static String format(Map<String, String> pairs) {
    StringBuilder text = new StringBuilder();
    pairs.forEach(
        (key, value) -> {
          if (key.isEmpty() || key.chars().anyMatch(c -> c <= ' ' || c == '=' || c == '"')) {
            throw new InvalidParameterException("invalid tags: \"" + key + "\" is no key");
          }
          String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"");
          text.append(key).append("=\"").append(escaped).append("\" ");
        });
    return text.toString();
  }

  private boolean skipSpace() {
    while (at < text.length() && text.charAt(at) <= ' ') {
      at++;
    }
    return at < text.length();
  }

  private String key() {
    int start = at;
    while (at < text.length() && text.charAt(at) > ' ' && text.charAt(at) != '=') {
      if (text.charAt(at) == '"') {
        throw invalid("unexpected '\"'");
      }
      at++;
    }
    if (at == start) {
      throw invalid("unexpected '='");
    }
    return text.substring(start, at);
  }

  private String value() {
    if (at == text.length() || text.charAt(at) != '=') {
      return "";
    }
    at++;
    if (at < text.length() && text.charAt(at) == '"') {
      return quoted();
    }
    int start = at;
    while (at < text.length() && text.charAt(at) > ' ') {
      if (text.charAt(at) == '"') {
        throw invalid("unexpected '\"' (quote the whole value)");
      }
      at++;
    }
    return text.substring(start, at);
  }

  private String quoted() {
    StringBuilder value = new StringBuilder();
    for (at++; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '"') {
        at++;
        if (at < text.length() && text.charAt(at) > ' ') {
          throw invalid("missing space after a quoted value");
        }
        return value.toString();
      }
      if (c == '\\' && at + 1 < text.length()) {
        c = escaped();
      }
      value.append(c);
    }
    throw invalid("unterminated quoted value");
  }

  /** Reads from a backslash to the last character of its escape. */
  private char escaped() {
    char letter = text.charAt(at + 1);
    int simple = "\"'\\/bfnrt".indexOf(letter);
    if (simple >= 0) {
      at++;
      return "\"'\\/\b\f\n\r\t".charAt(simple);
    }
    String digits = text.substring(at + 2, Math.min(at + 6, text.length()));
    if (letter == 'u' && digits.matches("\\p{XDigit}{4}")) {
      at += 5;
      return (char) Integer.parseInt(digits, 16);
    }
    throw invalid("unknown escape \\" + letter + " (write a backslash in quotes as \\\\)");
  }

  private InvalidParameterException invalid(String why) {
    return new InvalidParameterException(
        "invalid " + name + ": " + why + " at pos " + (Math.min(at, text.length() - 1) + 1));
  }
}
