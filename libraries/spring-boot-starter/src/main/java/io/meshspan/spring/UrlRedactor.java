package io.meshspan.spring;

import io.meshspan.log.text.Secrets;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Replaces the credentials and signatures of URLs by {@code REDACTED}, as OpenTelemetry's
 * conventions for {@code url.full} require.
 *
 * <p>The URLs may be relative, malformed, or quoted in a longer text such as a stack trace, so they
 * are scanned and not parsed. The time is linear in the length of the text.
 */
final class UrlRedactor {
  private static final String REDACTED = "REDACTED";
  private static final String CREDENTIALS = REDACTED + ":" + REDACTED;
  private static final String ORACLE = "jdbc:oracle:";

  /** Secret parameters, in lower case and without separators. Most may have any prefix. */
  private static final Pattern SECRET =
      Pattern.compile("^(?:sig|key|code|auth|pass|googleaccessid)$|" + Secrets.NAME + "$");

  /** How often a URL in the parameter of another one is decoded. */
  private static final int MAX_NESTING = 2;

  private final String text;
  private final int nesting;
  private StringBuilder result; // null while nothing is replaced
  private int copied;

  private UrlRedactor(String text, int nesting) {
    this.text = text;
    this.nesting = nesting;
  }

  /** Returns null for null. Idempotent. */
  static String redact(String text) {
    return text == null || (text.indexOf('@') < 0 && text.indexOf('=') < 0)
        ? text
        : new UrlRedactor(text, 0).scan();
  }

  private String scan() {
    boolean inUrl = false; // to the end of the line, since a malformed URL may contain spaces
    int at = 0;
    while (at < text.length()) {
      char c = text.charAt(at);
      if (text.startsWith("//", at) && (at == 0 || text.charAt(at - 1) == ':')) {
        inUrl = true;
        at = redactUserInfo(at + 2);
      } else if (!inUrl && text.startsWith("jdbc:", at)) {
        inUrl = true;
        at = text.startsWith(ORACLE, at) ? redactOracleLogin(at + ORACLE.length()) : at + 1;
      } else if (c == '?' || (inUrl && "&#;:,(".indexOf(c) >= 0)) {
        inUrl = true;
        at = redactParameter(at + 1, c);
      } else {
        inUrl = c != '\n' && (inUrl || (at == 0 && c == '/'));
        at++;
      }
    }
    return result == null ? text : result.append(text, copied, text.length()).toString();
  }

  /** Like the other steps, returns the index at which the scan continues. */
  private int redactUserInfo(int start) {
    int end = endOfAuthority(start);
    int separator = lastSeparator(start, end);
    if (separator < 0 && hasInvalidPort(start, end)) { // a password that is not encoded
      int next = end;
      while (next < text.length()
          && "@\n".indexOf(text.charAt(next)) < 0
          && !text.startsWith("://", next)) {
        next++;
      }
      separator = text.startsWith("@", next) ? lastSeparator(next, endOfAuthority(next)) : -1;
    }
    return separator <= start ? start : replace(start, separator, CREDENTIALS);
  }

  private int endOfAuthority(int start) {
    return indexOfAny(start, "/?#\"");
  }

  private int lastSeparator(int start, int end) {
    int found = text.substring(start, end).lastIndexOf('@');
    return found < 0 ? -1 : start + found;
  }

  private boolean hasInvalidPort(int start, int end) {
    int colon = text.substring(start, end).indexOf(':');
    int port = start + colon + 1;
    if (colon < 0 || text.startsWith("[", start) || text.startsWith("{", port)) {
      return false;
    }
    int digitsEnd = port;
    while (digitsEnd < end && Character.isDigit(text.charAt(digitsEnd))) {
      digitsEnd++;
    }
    return digitsEnd == port || (digitsEnd < end && Character.isLetter(text.charAt(digitsEnd)));
  }

  /** The form is {@code jdbc:oracle:thin:user/password@host}. */
  private int redactOracleLogin(int driver) {
    int start = indexOfAny(driver, ":") + 1;
    int end = indexOfAny(start, "@");
    return end > start && text.startsWith("@", end)
        ? replace(start, end, REDACTED + "/" + REDACTED)
        : driver;
  }

  private int redactParameter(int start, char delimiter) {
    int equals = start;
    while (equals < text.length() && isInName(text.charAt(equals))) {
      equals++;
    }
    if (!text.startsWith("=", equals)) {
      return start;
    }
    int value = equals + 1;
    if (isSecret(text.substring(start, equals))) {
      int end = endOfValue(value, delimiter);
      return end == value ? value : replace(value, end, REDACTED);
    }
    int end = indexOfAny(value, "&#?;=\"");
    return hasEncodedSecret(text.substring(value, end)) ? replace(value, end, REDACTED) : value;
  }

  private static boolean isInName(char c) {
    return Character.isLetterOrDigit(c) || "-_.%[]".indexOf(c) >= 0;
  }

  /** JDBC URLs separate their properties by semicolons, and quote values with braces. */
  private int endOfValue(int start, char delimiter) {
    int from = start;
    if (text.startsWith("{", start)) {
      while (from < text.length() && "}\n".indexOf(text.charAt(from)) < 0) {
        from++;
      }
    }
    return indexOfAny(from, delimiter == ';' || delimiter == ':' ? ";\"" : "&#\"");
  }

  private static boolean isSecret(String name) {
    StringBuilder letters = new StringBuilder();
    for (char c : decode(name).toLowerCase(Locale.ROOT).toCharArray()) {
      if (Character.isLetter(c)) {
        letters.append(c);
      }
    }
    return SECRET.matcher(letters).find();
  }

  private boolean hasEncodedSecret(String value) {
    if (nesting == MAX_NESTING || value.indexOf('%') < 0) {
      return false;
    }
    String decoded = decode(value);
    return !new UrlRedactor(decoded, nesting + 1).scan().equals(decoded);
  }

  private static String decode(String encoded) {
    try {
      return URLDecoder.decode(encoded, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) { // a percent sign that encodes nothing
      return encoded;
    }
  }

  /** Also stops at white space and at the end of the text. */
  private int indexOfAny(int start, String characters) {
    int at = start;
    while (at < text.length()
        && characters.indexOf(text.charAt(at)) < 0
        && !Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    return at;
  }

  private int replace(int start, int end, String replacement) {
    if (result == null) {
      result = new StringBuilder(text.length());
    }
    result.append(text, copied, start).append(replacement);
    copied = end;
    return end;
  }
}
