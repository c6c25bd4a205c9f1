package io.meshspan.log.text;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;

/**
 * Output of a command in an ASCII locale, where Java prints {@code ?} for all other characters.
 * Containers, cron and SSH sessions often have no locale, although their terminal shows UTF-8.
 */
public final class AsciiLocale {
  private AsciiLocale() {}

  /**
   * Makes standard output and error write UTF-8 if the locale is ASCII, and returns whether it is.
   * Only a command's main method may call this, never code that runs in an application.
   */
  public static boolean printUtf8() {
    String encoding = System.getProperty("native.encoding", "");
    if (!US_ASCII.name().equals(encoding) && !US_ASCII.aliases().contains(encoding)) {
      return false;
    }
    System.setOut(new PrintStream(System.out, true, UTF_8));
    System.setErr(new PrintStream(System.err, true, UTF_8));
    return true;
  }
}
