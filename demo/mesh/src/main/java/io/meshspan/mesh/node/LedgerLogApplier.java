package io.meshspan.mesh.node;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.consensus.EntryReader;
import io.meshspan.mesh.ledger.Ledger;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Applies log entries to the ledger.
 *
 * @param opening completes when the ledger is open; entries wait for it
 */
record LedgerLogApplier(CompletableFuture<NodeLedger> opening) implements EntryReader {
  private Ledger ledger() {
    return opening.join().ledger();
  }

  @Override
  public void onEntry(long index, Bytes content) {
    ledger().apply(index, content);
  }

  @Override
  public OptionalLong sync() {
    return ledger().syncBlocks();
  }

  @Override
  public void startAfter(long index) {
    ledger().startAfter(index);
  }
}
