package io.meshspan.query.services;

/** A name stands for no service or dependency in a range, or for several. */
public final class UnknownComponentException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnknownComponentException(String message) {
    super(message);
  }
}
