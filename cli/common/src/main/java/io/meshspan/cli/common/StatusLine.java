package io.meshspan.cli.common;

import java.io.PrintWriter;

/** A status line that is updated in place on a terminal, and printed now and then elsewhere. */
public final class StatusLine {
  private static final int UPDATES_PER_LINE = 5;

  private final PrintWriter out;
  private final boolean isTerminal;
  private int updates;
  private int width;

  private StatusLine(PrintWriter out, boolean isTerminal) {
    this.out = out;
    this.isTerminal = isTerminal;
  }

  /**
   * Detects whether the output is a terminal. The launch script says so, since a console exists
   * without a terminal from JDK 22 on. On Windows the script cannot know, and turns the console off
   * with the property {@code jdk.console}.
   */
  @SuppressWarnings("SystemConsoleNull")
  public static StatusLine to(PrintWriter out) {
    return new StatusLine(out, Boolean.getBoolean("meshspan.terminal") && System.console() != null);
  }

  public void update(String status) {
    if (isTerminal) {
      out.print(overwrite(status));
      out.flush();
      width = status.length();
    } else if (updates++ % UPDATES_PER_LINE == 0) {
      out.println(status);
      out.flush();
    }
  }

  public boolean isTerminal() {
    return isTerminal;
  }

  /** Removes the status from a terminal. */
  public void clear() {
    if (width > 0) {
      out.print(overwrite("") + "\r");
      out.flush();
      width = 0;
    }
  }

  /** Prints a line that stays above the status. */
  public void printMessage(String line) {
    out.println(isTerminal ? overwrite(line) : line);
    out.flush();
    width = 0;
  }

  /** Clears the rest of the previous text with spaces, since cmd.exe shows escape sequences. */
  private String overwrite(String line) {
    return "\r" + line + " ".repeat(Math.max(0, width - line.length()));
  }
}
