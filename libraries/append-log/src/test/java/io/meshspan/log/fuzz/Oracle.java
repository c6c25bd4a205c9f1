package io.meshspan.log.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * Runs a parser on one input, and checks its exception, its message and its allocation.
 *
 * @param rejection the only exception that the parser may throw
 */
record Oracle(Parser parser, Class<? extends Exception> rejection) {
  static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static final long MAX_BYTES = 16 << 20;
  private static final long MAX_BYTES_PER_BYTE = 4 << 10;
  private static final List<String> INTERNALS =
      List.of(
          "Exception",
          "java.",
          "jackson",
          "com.google",
          "org.apache",
          "[Source",
          "Feature",
          "CTRL-CHAR",
          "(code ",
          "out of bounds",
          "For input string");

  interface Parser {
    boolean parse(byte[] input) throws Exception;
  }

  /** Returns whether the input was accepted. */
  boolean check(byte[] input) {
    long limit = MAX_BYTES + MAX_BYTES_PER_BYTE * input.length;
    long allocated = 0;
    // The first attempt may load classes.
    for (int attempt = 0; attempt < 2; attempt++) {
      long before = THREADS.getCurrentThreadAllocatedBytes();
      boolean isAccepted = accepts(input);
      allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
      if (allocated <= limit) {
        return isAccepted;
      }
    }
    throw new AssertionError("allocated " + allocated + " bytes; the limit is " + limit);
  }

  boolean accepts(byte[] input) {
    try {
      return parser.parse(input);
    } catch (Exception e) {
      if (!rejection.isInstance(e)) {
        throw new AssertionError("threw " + e, e);
      }
      if (!isPlain(e.getMessage(), input)) {
        throw new AssertionError("the message is not for users: " + e.getMessage(), e);
      }
      return false;
    }
  }

  private static boolean isPlain(String message, byte[] input) {
    if (message == null || message.isBlank()) {
      return false;
    }
    for (String word : INTERNALS) {
      if (message.contains(word) && !new String(input, ISO_8859_1).contains(word)) {
        return false;
      }
    }
    return true;
  }
}
