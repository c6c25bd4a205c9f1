package io.meshspan.mesh.contract;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Assigns nonces to concurrent transactions of an account. A lost transaction leaves a gap that
 * later ones cannot pass. New ones then wait until all pending transactions have ended, and
 * continue with the nonce in the ledger. Thread-safe.
 */
final class Nonces {
  private final LongSupplier nextInLedger;
  private CompletableFuture<Void> idle = CompletableFuture.completedFuture(null);
  private int inFlight;
  private long next;
  private boolean hasGap;

  /**
   * @param nextInLedger returns the account's next nonce by the ledger
   */
  Nonces(LongSupplier nextInLedger) {
    this.nextInLedger = nextInLedger;
  }

  /** Completes when a nonce can be taken: immediately, unless a transaction was lost. */
  synchronized CompletableFuture<Void> ready() {
    return hasGap ? idle : CompletableFuture.completedFuture(null);
  }

  /** Takes the next nonce. The caller must {@link #release} it. */
  synchronized long take() {
    if (inFlight == 0) {
      next = nextInLedger.getAsLong();
      hasGap = false;
      idle = new CompletableFuture<>();
    }
    inFlight++;
    return next++;
  }

  /**
   * Reports that a transaction has ended.
   *
   * @param isUsed whether it is in a block
   */
  synchronized void release(boolean isUsed) {
    hasGap |= !isUsed;
    inFlight--;
    if (inFlight == 0) {
      idle.completeAsync(() -> null); // not in this thread, which holds the lock
    }
  }
}
