package io.meshspan.diagnosis.settings;

import io.meshspan.conventions.yaml.Problem;

/** Mistakes in a settings file, one a line. Each names its line, and says what to write instead. */
public final class InvalidSettingsException extends RuntimeException {
  /** Has no stack trace, which would bury the message in the log. */
  InvalidSettingsException(String message) {
    super(message, null, false, false);
  }

  static String describe(Problem problem) {
    return "line " + problem.at().line() + ": " + problem.message() + "; " + problem.advice();
  }
}
