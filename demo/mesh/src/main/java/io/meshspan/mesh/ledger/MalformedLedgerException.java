package io.meshspan.mesh.ledger;

/** Thrown if bytes cannot be decoded. */
public final class MalformedLedgerException extends Exception {
  private static final long serialVersionUID = 1L;

  MalformedLedgerException(String message) {
    super(message);
  }
}
