package io.meshspan.sdk.redaction;

import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rebuilds a printed stack trace from the lines that name only code. */
final class StackTraces {
  /** What precedes the last slash is the name of a class loader or a module. */
  private static final Pattern FRAME =
      Pattern.compile("(\t*+at )(?:.*/)?([A-Za-z_$][\\w$.]*\\.[\\w$<>-]++)\\(([^()]*+)\\)");

  private static final Pattern SOURCE =
      Pattern.compile("[\\w$]++\\.[a-z]{1,6}(?::\\d{1,6})?|Native Method");
  private static final Pattern OMITTED = Pattern.compile("\t++\\.\\.\\. \\d{1,4} more");
  private static final Pattern HEADER =
      Pattern.compile("(\t*+(?:Caused by|Suppressed): )?([\\w$.]++)(?:: (.*))?");
  private static final Pattern THROWABLE =
      Pattern.compile("[a-z][\\w$.]*\\.[\\w$]*(?:Exception|Error|Throwable)[\\w$]*+");

  private StackTraces() {}

  static String withoutMessages(String stack) {
    StringJoiner lines = new StringJoiner("\n");
    boolean isFirst = true;
    boolean isInMessage = false; // whose further lines may look like a cause
    for (String line : stack.split("\r?\n", -1)) {
      Matcher frame = FRAME.matcher(line);
      if (frame.matches()) {
        String source =
            SOURCE.matcher(frame.group(3)).matches() ? frame.group(3) : "Unknown Source";
        lines.add(frame.group(1) + frame.group(2) + "(" + source + ")");
        isInMessage = false;
      } else if (OMITTED.matcher(line).matches()) {
        lines.add(line);
        isInMessage = false;
      } else {
        Matcher header = HEADER.matcher(line);
        if (!isInMessage && header.matches() && (isFirst || header.group(1) != null)) {
          lines.add(header(header));
        }
        isInMessage = true;
      }
      isFirst = false;
    }
    return lines.toString();
  }

  /** An exception's {@code toString} may print anything in the place of its type. */
  private static String header(Matcher header) {
    String type = THROWABLE.matcher(header.group(2)).matches() ? header.group(2) : "…";
    String error = header.group(3) == null ? "" : PlatformErrors.in(header.group(3));
    return (header.group(1) == null ? "" : header.group(1))
        + type
        + (error.isEmpty() ? "" : ": " + error);
  }
}
