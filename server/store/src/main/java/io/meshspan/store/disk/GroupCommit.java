package io.meshspan.store.disk;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.AppendOutcome.Reason;
import io.meshspan.store.AppendOutcome.Refused;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Writes batches to the log, then adds them to the active memtable. Batches that arrive during a
 * sync share the next one. Thread-safe.
 */
final class GroupCommit {
  /**
   * A smaller memtable is not flushed on close: its log replays quickly, and its segment would
   * compress poorly.
   */
  static final int MIN_FLUSHED_ON_CLOSE = 8_192;

  /** The log may grow to this multiple of the memtable's size, because it also holds duplicates. */
  private static final long MAX_LOG_TO_MEMTABLE_RATIO = 2;

  private final AtomicReference<Snapshot> snapshot;
  private final DiskStoreOptions options;
  private final long memTableBytes;
  private final Duration maxFlushWait;
  private final Clock clock;
  private final WriteAheadLog log;
  private final Runnable flush;
  private final BlockingQueue<PendingBatch> queue = new LinkedBlockingQueue<>();

  // Guarded by this.
  private long loggedBytes; // for the active memtable
  private Instant firstArrival; // in the active memtable
  private long lastFrozenLog;
  private boolean isClosed;

  private volatile String logError = "";
  private volatile String flushError = "";

  /**
   * Creates a committer for the active memtable, which may hold replayed spans.
   *
   * @param memTableBytes the estimated size at which a memtable is frozen
   * @param loggedBytes the size of the replayed logs
   * @param firstArrival when their first span arrived; {@link Instant#MAX} if there is none
   * @param flush starts flushing a frozen memtable in the background
   */
  GroupCommit(
      AtomicReference<Snapshot> snapshot,
      DiskStoreOptions options,
      long memTableBytes,
      Duration maxFlushWait,
      Clock clock,
      WriteAheadLog log,
      long loggedBytes,
      Instant firstArrival,
      Runnable flush) {
    this.snapshot = snapshot;
    this.options = options;
    this.memTableBytes = memTableBytes;
    this.maxFlushWait = maxFlushWait;
    this.clock = clock;
    this.log = log;
    this.loggedBytes = loggedBytes;
    this.firstArrival = firstArrival;
    this.flush = flush;
  }

  AppendOutcome append(List<Span> spans) {
    if (!spans.isEmpty() && LogSpans.isLog(spans.get(0)) && isFlushBehind()) {
      return new Refused(Reason.FULL); // the remaining room is for spans
    }
    PendingBatch batch = new PendingBatch(spans, BatchWriter.bodies(spans));
    queue.add(batch);
    synchronized (this) {
      awaitFlush();
      if (batch.outcome == null) { // else another thread has committed it
        commit();
      }
      return batch.outcome;
    }
  }

  private void awaitFlush() {
    long deadline = System.nanoTime() + maxFlushWait.toNanos();
    try {
      while (isFull(2) && !isClosed && flushError.isEmpty()) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        if (left <= 0) {
          return;
        }
        wait(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void commit() {
    List<PendingBatch> batches = new ArrayList<>();
    queue.drainTo(batches);
    try {
      if (!isClosed && !isFull(2)) {
        loggedBytes +=
            log.write(
                batches.stream().flatMap(batch -> batch.bodies.stream()).toList(),
                options.durability());
        logError = "";
        for (PendingBatch batch : batches) {
          synchronized (snapshot) {
            batch.outcome = snapshot.get().append(batch.spans);
          }
        }
        if (firstArrival.equals(Instant.MAX)) {
          firstArrival = clock.instant();
        }
      }
    } catch (IOException e) {
      logError = "the log cannot be written: " + e.getMessage();
    } finally {
      // Every caller gets an outcome, whatever failed. A retry is safe: spans are deduplicated.
      for (PendingBatch batch : batches) {
        if (batch.outcome == null) {
          batch.outcome = new Refused(isClosed ? Reason.CLOSED : Reason.FULL);
        }
      }
    }
    freezeIfFull();
  }

  private boolean isFull(int factor) {
    MemTable active = snapshot.get().active();
    return active.spans() >= (long) factor * options.memTableSpans()
        || active.heapBytes() >= factor * memTableBytes
        || heapBytes() >= (factor + 1) * memTableBytes
        || loggedBytes >= MAX_LOG_TO_MEMTABLE_RATIO * factor * memTableBytes;
  }

  private synchronized boolean isFlushBehind() {
    return isFull(1) || heapBytes() >= memTableBytes * 3 / 2;
  }

  /** Of all memtables: a large batch leaves the frozen one far above its limit. */
  private long heapBytes() {
    return snapshot.get().memTables().stream().mapToLong(MemTable::heapBytes).sum();
  }

  /** Freezes the active memtable if it is full and the previous one was flushed. */
  synchronized void freezeIfFull() {
    if (isFull(1)) {
      freeze();
    }
  }

  private void freeze() {
    if (isClosed || !snapshot.get().frozen().isEmpty()) {
      return;
    }
    try {
      lastFrozenLog = log.roll();
      loggedBytes = 0;
      firstArrival = Instant.MAX;
      MemTable next = snapshot.get().active().successor();
      snapshot.updateAndGet(current -> current.freeze(next));
      flush.run();
    } catch (IOException e) {
      logError = "the log cannot be closed: " + e.getMessage();
    }
  }

  /** The number of the last log that has spans of the frozen memtable. */
  synchronized long lastFrozenLog() {
    return lastFrozenLog;
  }

  /**
   * Called when a flush ends. Wakes the appends that wait for it.
   *
   * @param error the flush's error; "" if it succeeded
   */
  synchronized void flushed(String error) {
    flushError = error;
    freezeIfFull();
    notifyAll();
  }

  /**
   * Retries a failed log, and freezes a memtable that is full or old. Retention only deletes
   * segments, so old spans must be flushed.
   */
  synchronized void maintain() {
    if (!logError.isEmpty() && !isClosed) {
      retryLog();
    }
    Duration maxAge = options.retention().age().dividedBy(DiskStore.MIN_SEGMENTS);
    if (isFull(1) || firstArrival.isBefore(clock.instant().minus(maxAge))) {
      freeze();
    }
  }

  /** Probes the log with an empty batch: clients may send nothing until the error clears. */
  private void retryLog() {
    try {
      log.write(BatchWriter.bodies(List.of()), new Durability.Sync());
      logError = "";
    } catch (IOException e) {
      logError = "the log cannot be written: " + e.getMessage();
    }
  }

  synchronized void sync() {
    try {
      log.sync();
    } catch (IOException e) {
      logError = "the log cannot be synced: " + e.getMessage();
      throw new UncheckedIOException(e);
    }
  }

  /** The current log or flush error; "" if there is none. */
  String error() {
    return logError.isEmpty() ? flushError : logError;
  }

  /**
   * Refuses all further batches, and starts to flush a large memtable, so that the next start need
   * not replay its log. Returns false if it was already closed.
   */
  synchronized boolean close() {
    if (isClosed) {
      return false;
    }
    if (snapshot.get().active().spans() >= MIN_FLUSHED_ON_CLOSE) {
      freeze();
    }
    isClosed = true;
    try {
      log.roll();
    } catch (IOException e) {
      logError = "the log cannot be closed: " + e.getMessage();
    }
    return true;
  }

  /** A batch and, once it is committed, its outcome. */
  private static final class PendingBatch {
    private final List<Span> spans;
    private final List<byte[]> bodies;
    private AppendOutcome outcome;

    PendingBatch(List<Span> spans, List<byte[]> bodies) {
      this.spans = spans;
      this.bodies = bodies;
    }
  }
}
