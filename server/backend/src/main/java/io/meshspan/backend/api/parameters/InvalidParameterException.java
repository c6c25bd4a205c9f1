package io.meshspan.backend.api.parameters;

/** A parameter is invalid. The message tells the client what to send instead. */
public final class InvalidParameterException extends RuntimeException {
  public InvalidParameterException(String message) {
    super(message);
  }
}
