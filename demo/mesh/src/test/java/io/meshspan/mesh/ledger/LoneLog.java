package io.meshspan.mesh.ledger;

import io.meshspan.mesh.bytes.Bytes;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A log for a single ledger, which makes a block of each entry. */
public final class LoneLog {
  private final Ledger ledger;
  private final Clock clock;
  private long index;

  public LoneLog(Ledger ledger, Clock clock) {
    this.ledger = ledger;
    this.clock = clock;
  }

  /** Applies an entry immediately. */
  public synchronized CompletableFuture<?> append(Bytes entry) {
    ledger.apply(++index, entry);
    ledger
        .cutBlockAfter(Duration.ZERO, clock.instant())
        .map(LedgerEntry::encode)
        .ifPresent(timeIsUp -> ledger.apply(++index, timeIsUp));
    return CompletableFuture.completedFuture(index);
  }
}
