package io.meshspan.mesh.ledger;

import io.meshspan.mesh.bytes.Digest;
import java.util.List;

/**
 * A block.
 *
 * @param transactions in the order of execution
 */
public record LedgerBlock(BlockHeader header, List<Transaction> transactions) {
  public LedgerBlock {
    transactions = List.copyOf(transactions);
  }

  public long height() {
    return header.height();
  }

  public Digest hash() {
    return header.hash();
  }
}
