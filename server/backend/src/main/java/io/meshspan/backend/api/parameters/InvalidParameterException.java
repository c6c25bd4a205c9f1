package io.meshspan.backend.api.parameters;

/** A parameter is invalid. The message tells the client what to send instead. */
public final class InvalidParameterException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public InvalidParameterException(String message) {
    super(message);
  }
}
