package io.meshspan.mesh.ledger;

import io.meshspan.mesh.bytes.Bytes;
import java.time.Instant;

/** An entry of the replicated log for the ledger. */
public sealed interface LedgerEntry {
  /** Submits a transaction. */
  record Submitted(Transaction transaction) implements LedgerEntry {}

  /**
   * Makes a block of the pending transactions, although it is not full. Ignored if the block exists
   * already, so that duplicates have no effect.
   */
  record CutBlock(long height, Instant time) implements LedgerEntry {}

  /** Encodes the entry for the log. */
  default Bytes encode() {
    if (this instanceof Submitted submitted) {
      return new LedgerWriter()
          .int8('T')
          .bytes(BlockCodec.encode(submitted.transaction()))
          .toBytes();
    }
    CutBlock cut = (CutBlock) this;
    return new LedgerWriter().int8('C').int64(cut.height()).time(cut.time()).toBytes();
  }

  /**
   * Decodes an entry.
   *
   * @throws MalformedLedgerException if the bytes are not an entry
   */
  static LedgerEntry decode(Bytes bytes) throws MalformedLedgerException {
    return LedgerReader.read(
        bytes,
        "ledger entry",
        in -> {
          int type = in.int8();
          return switch (type) {
            case 'T' -> new Submitted(BlockCodec.decodeTransaction(in.bytes()));
            case 'C' -> new CutBlock(in.int64(), in.time());
            default -> throw new IllegalArgumentException("unknown entry type " + type);
          };
        });
  }
}
