package io.meshspan.instrumentation.common.server;

/** Makes the names that clients choose safe to show in a terminal, a log or an alert. */
public final class ClientNames {
  private static final int MAX_LENGTH = 160;

  private ClientNames() {}

  /**
   * Replaces control and formatting characters, and shortens a long name. A name that is changed
   * ends with a hash, so that different names stay different. Returns "" for null.
   */
  public static String clean(String name) {
    if (name == null || isClean(name)) {
      return name == null ? "" : name;
    }
    StringBuilder clean = new StringBuilder();
    for (int i = 0; i < name.length() && i < MAX_LENGTH - 10; i = name.offsetByCodePoints(i, 1)) {
      clean.appendCodePoint(isPrintable(name.codePointAt(i)) ? name.codePointAt(i) : '?');
    }
    return clean.append('~').append(Integer.toHexString(name.hashCode())).toString();
  }

  private static boolean isClean(String name) {
    return name.length() <= MAX_LENGTH
        && (isPrintableAscii(name) || name.codePoints().allMatch(ClientNames::isPrintable));
  }

  private static boolean isPrintableAscii(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) < ' ' || name.charAt(i) > '~') {
        return false;
      }
    }
    return true;
  }

  private static boolean isPrintable(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          false;
      default -> true;
    };
  }
}
