package io.meshspan.store.disk;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.AppendOutcome.Reason;
import io.meshspan.store.AppendOutcome.Refused;
import io.meshspan.store.model.Span;
import java.io.IOException;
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
  /** Fewer spans are read from the log quickly, and would make a poorly compressed segment. */
  static final int MIN_FLUSHED_ON_CLOSE = 8_192;

  /** The log may take this many times the memtable's size: it also has duplicates. */
  private static final long LOG_TO_MEMTABLE = 2;

  private final AtomicReference<Snapshot> snapshot;
  private final DiskStoreOptions options;
  private final long memTableBytes;
  private final Duration maxFlushWait;
  private final Clock clock;
  private final WriteAheadLog log;
  private final Runnable flush;
  private final BlockingQueue<Waiting> queue = new LinkedBlockingQueue<>();

  // Guarded by this.
  private long loggedBytes; // for the active memtable
  private Instant firstArrival; // in the active memtable
  private long lastFrozenLog;
  private boolean isClosed;

  private volatile String logError = "";
  private volatile String flushError = "";

  /**
   * Continues with the active memtable, which may have spans of earlier logs.
   *
   * @param memTableBytes the estimated size at which a memtable is frozen
   * @param loggedBytes the size of the earlier logs
   * @param firstArrival when their first span arrived; {@link Instant#MAX} if there is none
   * @param flush starts to write a frozen memtable in the background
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
    Waiting batch = new Waiting(spans, BatchWriter.bodies(spans));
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
    List<Waiting> batches = new ArrayList<>();
    queue.drainTo(batches);
    try {
      if (!isClosed && !isFull(2)) {
        loggedBytes +=
            log.write(
                batches.stream().flatMap(batch -> batch.bodies.stream()).toList(),
                options.durability());
        logError = "";
        for (Waiting batch : batches) {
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
      // Whatever fails, all callers get an outcome. Spans that they send again are not duplicated.
      for (Waiting batch : batches) {
        if (batch.outcome == null) {
          batch.outcome = new Refused(isClosed ? Reason.CLOSED : Reason.FULL);
        }
      }
    }
    freezeIfFull();
  }

  private boolean isFull(int times) {
    MemTable active = snapshot.get().active();
    return active.spans() >= (long) times * options.memTableSpans()
        || active.weight() >= times * memTableBytes
        || loggedBytes >= LOG_TO_MEMTABLE * times * memTableBytes;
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
      MemTable next = new MemTable(options.spansPerTrace());
      snapshot.updateAndGet(current -> current.freeze(next));
      flush.run();
    } catch (IOException e) {
      logError = "the log cannot be closed: " + e.getMessage();
    }
  }

  /** The last log with spans of the frozen memtable. */
  synchronized long lastFrozenLog() {
    return lastFrozenLog;
  }

  /**
   * Continues after a flush.
   *
   * @param error why it failed; "" if it succeeded
   */
  synchronized void flushed(String error) {
    flushError = error;
    freezeIfFull();
    notifyAll();
  }

  /** Freezes a memtable with spans that retention would otherwise keep too long. */
  synchronized void maintain() {
    if (!logError.isEmpty() && !isClosed) {
      retryLog();
    }
    Duration maxAge = options.retention().age().dividedBy(DiskStore.MIN_SEGMENTS);
    if (isFull(1) || firstArrival.isBefore(clock.instant().minus(maxAge))) {
      freeze();
    }
  }

  /** Clients may wait for the error to clear before they send more. */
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
    }
  }

  /** Why spans cannot be written; "" if they can. */
  String error() {
    return logError.isEmpty() ? flushError : logError;
  }

  /**
   * Refuses all further batches, and starts to flush a large memtable, so that the next start need
   * not read its log. Returns false if it was closed before.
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
  private static final class Waiting {
    private final List<Span> spans;
    private final List<byte[]> bodies;
    private AppendOutcome outcome;

    Waiting(List<Span> spans, List<byte[]> bodies) {
      this.spans = spans;
      this.bodies = bodies;
    }
  }
}
