package io.meshspan.backend.api.endpoint;

/** The results that were sent are incomplete: DEADLINE_EXCEEDED with this message. */
public final class DeadlineExceededException extends RuntimeException {
  public DeadlineExceededException(String message) {
    super(message);
  }
}
