package io.meshspan.instrumentation.web3j;

import io.meshspan.api.ledger.TransactionRejection;
import io.meshspan.api.propagation.TraceContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The recent nonces of a sender. The client keeps them, because after sampling the backend could
 * not tell a missing nonce from a missing span. Thread-safe.
 */
final class Account {
  private static final int MAX_NONCES = 128;
  private static final int FEW_NONCES = 8;
  private static final int MAX_RIVALS = 64;

  /** A rival may still send a nonce that has just been committed. */
  private static final int KEPT_COMMITTED = 4;

  /** A later transaction with the same nonce is taken for a deliberate replacement. */
  private static final long RACE_NANOS = Duration.ofSeconds(2).toNanos();

  private final NavigableMap<Long, Slot> slots = new TreeMap<>();

  /** All lower nonces are in blocks. */
  private long committed;

  /** The node has all lower nonces; -1 if unknown. */
  private long next = -1;

  /** Whether nonces were used that this class has not kept, so that an unknown one is no gap. */
  private boolean isIncomplete;

  /** A transaction with a nonce. Without one, the ID is null. The rejection may be null. */
  record Attempt(
      long nonce, String id, long fee, TransactionRejection rejection, TraceContext span) {}

  private static final class Slot {
    /** The first thread to send each transaction, by its fingerprint. */
    final Map<Integer, Long> rivals = new HashMap<>(2);

    long raceStart;
    Attempt attempt;
    boolean isTaken;
    boolean isAwaited;
  }

  /** The node has counted the account's transactions, with or without the pending ones. */
  synchronized void counted(long count, boolean areCommitted) {
    next = Math.max(next, count);
    if (areCommitted) {
      committed = Math.max(committed, count);
      while (!slots.isEmpty() && slots.firstKey() < committed - KEPT_COMMITTED) {
        slots.pollFirstEntry();
      }
    }
  }

  synchronized void sending(long nonce, int fingerprint, long now) {
    if (next < 0) {
      next = nonce;
    }
    Slot slot = slots.computeIfAbsent(nonce, any -> new Slot());
    if (slot.rivals.isEmpty() || now - slot.raceStart > RACE_NANOS) {
      slot.rivals.clear();
      slot.raceStart = now;
    }
    if (slot.rivals.size() < MAX_RIVALS) {
      slot.rivals.putIfAbsent(fingerprint, Thread.currentThread().getId());
    }
    trimTo(MAX_NONCES);
  }

  synchronized boolean isBusy() {
    return slots.size() > FEW_NONCES;
  }

  /** Keeps only a few nonces. */
  synchronized void trim() {
    trimTo(FEW_NONCES);
  }

  private void trimTo(int limit) {
    while (slots.size() > limit && slots.firstKey() < committed) {
      slots.pollFirstEntry();
    }
    while (slots.size() > limit) {
      // The oldest nonces may block, and the newest may be shared.
      long middle = slots.keySet().stream().skip(limit / 2).findFirst().orElseThrow();
      slots.remove(middle);
      isIncomplete |= middle >= next;
    }
  }

  /** The node has accepted or rejected a transaction. */
  synchronized void answered(Attempt attempt) {
    Slot slot = slots.get(attempt.nonce());
    if (slot == null) {
      return;
    }
    if (attempt.rejection() == null) {
      slot.attempt = attempt;
      slot.isTaken = true;
      if (attempt.nonce() < committed - KEPT_COMMITTED) { // the chain was reset
        committed = attempt.nonce();
      }
    } else if (!slot.isTaken) {
      slot.isTaken = attempt.rejection() == TransactionRejection.NONCE_IN_USE;
      slot.attempt = slot.isTaken ? null : attempt;
    }
    skipTaken();
  }

  synchronized void committed(Attempt attempt) {
    answered(attempt);
    isIncomplete |= attempt.nonce() > next;
    counted(attempt.nonce() + 1, true);
  }

  /** How many threads have just sent different transactions with this nonce. */
  synchronized int threads(long nonce) {
    Slot slot = slots.get(nonce);
    return slot == null ? 1 : Set.copyOf(slot.rivals.values()).size();
  }

  /** Whether the nonce went to another transaction, given that this one has no receipt. */
  synchronized boolean isReplaced(Attempt attempt) {
    if (attempt.nonce() >= 0 && attempt.nonce() < committed) {
      return true;
    }
    Slot slot = slots.get(attempt.nonce());
    return slot != null
        && slot.isTaken
        && slot.attempt != null
        && !attempt.id().equals(slot.attempt.id());
  }

  /** Notes that a nonce has no receipt, and returns what it waits for; null if nothing is known. */
  synchronized Attempt blockerOf(long nonce, double marketFee) {
    Slot own = slots.get(nonce);
    if (own != null) {
      own.isAwaited = true;
    }
    skipTaken();
    if (next < nonce) {
      Slot gap = slots.get(next);
      if (gap != null && gap.attempt != null) {
        return gap.attempt;
      }
      if (!isIncomplete) {
        return new Attempt(next, null, -1, null, TraceContext.none());
      }
    }
    Attempt oldest = null;
    for (Slot slot : slots.subMap(Math.min(committed, nonce), nonce).values()) {
      if (slot.isTaken && slot.attempt != null) {
        if (slot.attempt.fee() >= 0 && slot.attempt.fee() < marketFee / 2) {
          return slot.attempt;
        }
        if (oldest == null && slot.isAwaited) { // the others may be committed unnoticed
          oldest = slot.attempt;
        }
      }
    }
    return oldest;
  }

  private void skipTaken() {
    for (Slot slot = slots.get(next); slot != null && slot.isTaken; slot = slots.get(next)) {
      next++;
    }
  }
}
