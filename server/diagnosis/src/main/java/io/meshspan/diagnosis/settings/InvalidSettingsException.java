package io.meshspan.diagnosis.settings;

/** A mistake in a settings file. The message names its line, and says what to write instead. */
public final class InvalidSettingsException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int MAX_QUOTED = 60;

  InvalidSettingsException(int line, String message) {
    this("line " + line + ": " + message);
  }

  /** Has no stack trace, which would bury the message in the log. */
  InvalidSettingsException(String message) {
    super(message, null, false, false);
  }

  /** Quotes and shortens a part of the file for a message. */
  static String quote(String text) {
    return text.codePointCount(0, text.length()) <= MAX_QUOTED
        ? '"' + text + '"'
        : '"' + text.substring(0, text.offsetByCodePoints(0, MAX_QUOTED)) + "…\"";
  }
}
