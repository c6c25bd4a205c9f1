package io.meshspan.cli.common;

/** An error that the user can fix. The message is one line that says what is wrong and how. */
public final class UserErrorException extends RuntimeException {
  public UserErrorException(String message) {
    super(message);
  }

  public UserErrorException(String message, Throwable cause) {
    super(message, cause);
  }
}
