package io.meshspan.mesh.ledger;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects transactions for the next block. Depends only on the transactions and their order, so
 * that every node makes the same blocks. Not thread-safe.
 */
final class BlockCutter {
  static final int MAX_TRANSACTIONS = 64;

  /** The largest block fits a frame together with both headers. */
  static final int MAX_BYTES = 24 * 1024;

  /**
   * The transactions of a block.
   *
   * @param time time of the last transaction
   * @param lastIndex log index of the last transaction
   */
  record Batch(List<Transaction> transactions, Instant time, long lastIndex) {
    Batch {
      transactions = List.copyOf(transactions);
    }
  }

  private final List<Transaction> waiting = new ArrayList<>();
  private int bytes;
  private long lastIndex = -1;

  /** Returns whether the transaction fits. If not, the pending ones must be cut first. */
  boolean fits(Transaction transaction) {
    return waiting.isEmpty() || bytes + sizeOf(transaction) <= MAX_BYTES;
  }

  void add(long index, Transaction transaction) {
    waiting.add(transaction);
    bytes += sizeOf(transaction);
    lastIndex = index;
  }

  private static int sizeOf(Transaction transaction) {
    return BlockCodec.encode(transaction).size();
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  boolean isFull() {
    return waiting.size() >= MAX_TRANSACTIONS || bytes >= MAX_BYTES;
  }

  Batch cut() {
    Batch batch = new Batch(waiting, waiting.get(waiting.size() - 1).submittedAt(), lastIndex);
    clear();
    return batch;
  }

  void clear() {
    waiting.clear();
    bytes = 0;
  }
}
