package io.meshspan.mesh.ledger;

/** Thrown if a block does not follow its parent, or its header does not match its content. */
public final class InvalidBlockException extends Exception {
  InvalidBlockException(String message) {
    super(message);
  }
}
