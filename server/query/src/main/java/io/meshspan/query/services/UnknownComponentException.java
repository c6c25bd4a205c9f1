package io.meshspan.query.services;

/** Thrown if a name matches no service or dependency in the range, or matches several. */
public final class UnknownComponentException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnknownComponentException(String message) {
    super(message);
  }
}
