package io.meshspan.backend.access;

/** The access settings are invalid. The message is one line that says what to change. */
public final class AccessException extends RuntimeException {
  public AccessException(String message) {
    super(message);
  }

  public AccessException(String message, Throwable cause) {
    super(message, cause);
  }
}
