package io.meshspan.query;

/** What was requested does not exist. The message is for the client. */
public final class NotFoundException extends RuntimeException {
  public NotFoundException(String message) {
    super(message);
  }
}
