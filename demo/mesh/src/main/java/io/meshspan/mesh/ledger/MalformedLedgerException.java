package io.meshspan.mesh.ledger;

/** Thrown if bytes cannot be decoded. */
public final class MalformedLedgerException extends Exception {
  MalformedLedgerException(String message) {
    super(message);
  }
}
