package io.meshspan.mesh.ledger;

/** Thrown if a block does not follow its parent, or its header does not match its content. */
public final class InvalidBlockException extends Exception {
  private static final long serialVersionUID = 1L;

  InvalidBlockException(String message) {
    super(message);
  }
}
