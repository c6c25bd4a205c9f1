package io.meshspan.model.runtime;

import java.util.regex.Pattern;

/** Shortens a program's names and texts for a sentence. */
public final class CodeNames {
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}]+");

  /**
   * What the compilers of Java, Scala and Kotlin add to the name of a lambda's enclosing method.
   */
  private static final Pattern LAMBDA =
      Pattern.compile("\\.(?:(?:lambda|\\$anonfun)\\$([^$.]+)\\$|([^$.]+)\\$lambda[$-])[^.]*$");

  private static final int MAX_NAME = 80;

  private CodeNames() {}

  /** A class without its package. */
  public static String ofClass(String name) {
    return line(name.substring(name.lastIndexOf('.') + 1), MAX_NAME);
  }

  /** A method with its class, but without the package. A lambda has its enclosing method's name. */
  public static String ofFunction(String name) {
    String method = name.substring(name.lastIndexOf('.', name.lastIndexOf('.') - 1) + 1);
    return line(LAMBDA.matcher(method).replaceFirst(".$1$2"), MAX_NAME);
  }

  /** One line without control characters, of at most this many code points. */
  public static String line(String text, int limit) {
    String line = INVISIBLE.matcher(text).replaceAll(" ").strip();
    return line.codePointCount(0, line.length()) <= limit
        ? line
        : line.substring(0, line.offsetByCodePoints(0, limit - 1)) + "…";
  }
}
