package io.meshspan.backend.api.endpoint;

/** What was requested does not exist: status 404, or NOT_FOUND over gRPC, with this message. */
public final class NotFoundException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public NotFoundException(String message) {
    super(message);
  }
}
