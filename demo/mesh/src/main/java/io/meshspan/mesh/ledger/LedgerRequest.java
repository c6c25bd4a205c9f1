package io.meshspan.mesh.ledger;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;

/** A request to a neighbour about its ledger. */
sealed interface LedgerRequest {
  /** Requests the header of the newest block. */
  record Tip() implements LedgerRequest {}

  /** Requests the blocks of these heights, inclusive. The response has as many as fit. */
  record Blocks(long from, long to) implements LedgerRequest {}

  /** Requests a proof that a transaction is in a block. */
  record Proof(Digest transactionId) implements LedgerRequest {}

  default Bytes encode() {
    LedgerWriter out = new LedgerWriter();
    if (this instanceof Blocks blocks) {
      return out.int8('B').int64(blocks.from()).int64(blocks.to()).toBytes();
    }
    return this instanceof Proof proof
        ? out.int8('P').digest(proof.transactionId()).toBytes()
        : out.int8('T').toBytes();
  }

  static LedgerRequest decode(Bytes bytes) throws MalformedLedgerException {
    return LedgerReader.read(
        bytes,
        "request",
        in -> {
          int type = in.int8();
          return switch (type) {
            case 'T' -> new Tip();
            case 'B' -> new Blocks(in.int64(), in.int64());
            case 'P' -> new Proof(in.digest());
            default -> throw new IllegalArgumentException("unknown request type " + type);
          };
        });
  }
}
