package io.meshspan.sdk.export;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Normalizes span names for accounting, so that they are the same after a round trip through the
 * spool.
 */
final class SpanNames {
  /** The number of names that are counted separately. */
  static final int MAX_NAMES = 500;

  /** The name for all further spans. */
  static final String OTHERS = "(others)";

  private static final int MAX_CHARS = 120;

  private SpanNames() {}

  static String start(String name) {
    return name.length() > MAX_CHARS ? name.substring(0, MAX_CHARS) : name;
  }

  static String counted(String name) {
    // Unpaired surrogates become question marks, as in the spool.
    return new String(start(name).getBytes(UTF_8), UTF_8);
  }
}
