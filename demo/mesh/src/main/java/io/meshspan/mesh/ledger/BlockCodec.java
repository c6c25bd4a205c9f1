package io.meshspan.mesh.ledger;

import io.meshspan.mesh.bytes.Bytes;

/** Encodes transactions and blocks as they are hashed, stored and sent. */
public final class BlockCodec {
  private BlockCodec() {}

  /** Encodes a transaction. */
  public static Bytes encode(Transaction transaction) {
    return new LedgerWriter()
        .int8(transaction.type().code())
        .time(transaction.submittedAt())
        .trace(transaction.trace())
        .bytes(transaction.payload())
        .toBytes();
  }

  static Transaction decodeTransaction(Bytes bytes) throws MalformedLedgerException {
    return LedgerReader.read(
        bytes,
        "transaction",
        in -> new Transaction(TransactionType.of(in.int8()), in.time(), in.trace(), in.bytes()));
  }

  static Bytes encode(BlockHeader header) {
    return new LedgerWriter()
        .int64(header.height())
        .digest(header.parent())
        .time(header.time())
        .int64(header.lastIndex())
        .digest(header.transactionsRoot())
        .digest(header.stateRoot())
        .int64(header.gasUsed())
        .toBytes();
  }

  static BlockHeader decodeHeader(Bytes bytes) throws MalformedLedgerException {
    return LedgerReader.read(
        bytes,
        "block header",
        in ->
            new BlockHeader(
                in.int64(),
                in.digest(),
                in.time(),
                in.int64(),
                in.digest(),
                in.digest(),
                in.int64()));
  }

  /** Encodes a block: its header, then its transactions. */
  public static Bytes encode(LedgerBlock block) {
    return new LedgerWriter()
        .bytes(encode(block.header()))
        .list(block.transactions(), (out, transaction) -> out.bytes(encode(transaction)))
        .toBytes();
  }

  /**
   * Decodes a block without validating it.
   *
   * @throws MalformedLedgerException if the bytes are not a block
   */
  public static LedgerBlock decodeBlock(Bytes bytes) throws MalformedLedgerException {
    return LedgerReader.read(
        bytes,
        "block",
        in ->
            new LedgerBlock(
                decodeHeader(in.bytes()), in.list(each -> decodeTransaction(each.bytes()))));
  }
}
