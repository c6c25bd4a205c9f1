package io.meshspan.agent.evidence.text;

import java.util.regex.Pattern;

/**
 * Prints a frame without what the application may have named after its users: the class loader, the
 * module, a script's path, or a frame that a library has made up.
 */
final class Frames {
  private static final int MAX_LENGTH = 200;
  private static final Pattern CLASS = Pattern.compile("[\\p{L}\\w$.]++(?:/\\w++)?");

  /** Kotlin and Groovy allow spaces. */
  private static final Pattern METHOD = Pattern.compile("[\\p{L}\\w$<> -]++");

  private static final Pattern FILE = Pattern.compile("[\\p{L}\\w$-]++\\.[a-z]{1,6}");

  private Frames() {}

  static String print(StackTraceElement frame) {
    if (!CLASS.matcher(frame.getClassName()).matches()
        || !METHOD.matcher(frame.getMethodName()).matches()) {
      return "…";
    }
    String file = frame.getFileName();
    var plain =
        new StackTraceElement(
            frame.getClassName(),
            frame.getMethodName(),
            file != null && FILE.matcher(file).matches() ? file : null,
            frame.getLineNumber());
    return Excerpt.oneLine(plain.toString(), MAX_LENGTH);
  }
}
