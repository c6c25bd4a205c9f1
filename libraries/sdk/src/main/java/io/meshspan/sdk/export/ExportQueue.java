package io.meshspan.sdk.export;

import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The spans that one exporter has yet to send. They are sent in this order: the current batch, the
 * spool, batches that could not be written to it, the queue in memory, and deferred batches.
 * Thread-safe; application threads access only the queue in memory and never block.
 */
final class ExportQueue {
  private static final long NONE = -1;

  private final int capacity;
  private final int batchSize;
  private final ExporterLog log;
  private final SpanRing ring;
  private final DropCounters drops = new DropCounters();
  private final SpanAccounting accounting = new SpanAccounting();
  private final Deque<Batch> unwritten = new ArrayDeque<>(2);
  private final Deque<Batch> deferred = new ArrayDeque<>(2);
  private final SuspectBatches suspects = new SuspectBatches();
  private Optional<DiskQueue> disk = Optional.empty();
  private Optional<Batch> current = Optional.empty();
  private Optional<Batch> unanswered = Optional.empty();
  private long currentBegin;
  private boolean isClosed;
  private volatile int deferredSpans;

  ExportQueue(int capacity, int batchSize, ExporterLog log) {
    this.capacity = capacity;
    this.batchSize = batchSize;
    this.log = log;
    this.ring = new SpanRing(capacity);
  }

  /** Opens the spool with the spans of earlier processes. Slow, since all of it is read. */
  synchronized void spoolTo(Path directory, long maxBytes) {
    if (!isClosed) {
      disk = DiskQueue.open(directory, maxBytes, accounting, log);
    }
  }

  synchronized boolean hasSpool() {
    return disk.isPresent();
  }

  /**
   * Adds an ended span. Called by application threads.
   *
   * @return the number of queued spans; 0 if the queue was full
   */
  int offer(ReadableSpan span) {
    int free = capacity - deferredSpans;
    boolean isAdmitted = ring.size() < DropPriority.forAll(free) || DropPriority.isHigh(span);
    int size = isAdmitted ? ring.offer(span, free) : 0;
    if (size == 0) {
      drop(span, SpanPlace.QUEUE_FULL);
    }
    return size;
  }

  void drop(ReadableSpan span, SpanPlace reason) {
    drops.add(span.getName(), reason);
    log.lost(reason, 1);
  }

  boolean isHalfFull() {
    return ring.size() > capacity / 2;
  }

  /** Whether the spool has spans, which are sent before those in memory. */
  synchronized boolean hasSpooled() {
    return disk.map(queue -> !queue.isEmpty()).orElse(false);
  }

  long end() {
    return ring.tail();
  }

  /**
   * The batch to send; the same one until it is settled.
   *
   * @param full whether to wait until the queue has spans for a full batch
   */
  synchronized Optional<Batch> next(boolean full) {
    if (current.isEmpty() && !isClosed) {
      currentBegin = NONE;
      current =
          disk.flatMap(queue -> queue.head(batchSize, suspects))
              .or(() -> Optional.ofNullable(unwritten.poll()));
      if (current.isEmpty() && (!full || ring.size() >= batchSize)) {
        currentBegin = ring.head();
        current = drain();
      }
      if (current.isEmpty() && ring.size() == 0 && !deferred.isEmpty()) {
        currentBegin = NONE;
        current = nextDeferred();
      }
    }
    return current;
  }

  private Optional<Batch> nextDeferred() {
    Optional<Batch> next = Optional.ofNullable(deferred.poll());
    countDeferred();
    return next;
  }

  private void countDeferred() {
    deferredSpans = deferred.stream().mapToInt(batch -> batch.spans().size()).sum();
  }

  private Optional<Batch> drain() {
    List<SpanData> spans = new ArrayList<>(Math.min(batchSize, ring.size()));
    for (int i = 0; i < batchSize; i++) {
      ReadableSpan span = ring.poll();
      if (span == null) {
        break;
      }
      try {
        spans.add(span.toSpanData());
      } catch (RuntimeException | LinkageError e) { // another implementation's span
        drop(span, SpanPlace.FAILED);
      }
    }
    if (spans.isEmpty()) {
      return Optional.empty();
    }
    Batch batch = Batch.of(spans, accounting);
    accounting.ended(batch.counts());
    return Optional.of(batch);
  }

  /**
   * Settles the current batch: the backend accepted it, except for {@code lost}. Of those, spans
   * that are still {@link SpanPlace#WAITING} are sent again after all others.
   */
  synchronized void settle(List<ExportResult.LostSpans> lost) {
    Optional<Batch> settled = current;
    if (isClosed) { // the response arrived after the close
      settled = unanswered;
      settled.ifPresent(
          batch -> accounting.move(batch.counts(), SpanPlace.CLOSED, SpanPlace.EXPORTED));
      unanswered = Optional.empty();
    } else if (current.isPresent()) {
      Batch batch = current.get();
      if (batch.isOnDisk()) {
        disk.orElseThrow().release(batch);
      } else {
        accounting.move(batch.counts(), SpanPlace.WAITING, SpanPlace.EXPORTED);
      }
      current = Optional.empty();
    }
    if (settled.isPresent()) {
      lost.forEach(this::countLost);
    }
  }

  private void countLost(ExportResult.LostSpans spans) {
    boolean isWaiting = spans.reason() == SpanPlace.WAITING;
    SpanPlace place = isWaiting && isClosed ? SpanPlace.CLOSED : spans.reason();
    Batch batch = Batch.of(spans.spans(), accounting);
    accounting.move(batch.counts(), SpanPlace.EXPORTED, place);
    if (place == SpanPlace.WAITING) {
      deferred.add(batch);
      countDeferred();
    } else {
      log.lost(place, batch.spans().size());
    }
  }

  /** Batches that failed without a clear reason; for the exporter's thread. */
  SuspectBatches suspects() {
    return suspects;
  }

  synchronized void putBack() {
    if (current.filter(Batch::isOnDisk).isPresent()) {
      current = Optional.empty(); // it is the first in the spool and can be read again
    }
  }

  /** Writes one batch from memory to the spool; returns whether there may be more. */
  synchronized boolean save() {
    if (isClosed || disk.isEmpty() || !disk.get().isWritable()) {
      return false;
    }
    DiskQueue spool = disk.get();
    if (current.isPresent() && !current.get().isOnDisk() && spool.isEmpty()) {
      saveCurrent(spool);
    }
    if (unwritten.isEmpty()) {
      drain().or(this::nextDeferred).ifPresent(unwritten::add);
    }
    return !unwritten.isEmpty() && saveFirst(spool);
  }

  /** The current batch is the oldest, so it must be the first in the spool. */
  private void saveCurrent(DiskQueue spool) {
    try {
      current = spool.append(current.get()).or(() -> current);
    } catch (DiskQueue.TooLargeException e) {
      // It cannot be split while it is being sent, and stays in memory.
    }
  }

  private boolean saveFirst(DiskQueue spool) {
    Batch first = unwritten.element();
    try {
      if (spool.append(first).isEmpty()) {
        return false;
      }
      unwritten.remove();
    } catch (DiskQueue.TooLargeException e) {
      unwritten.remove();
      split(first);
    }
    return true;
  }

  private void split(Batch batch) {
    int half = batch.spans().size() / 2;
    if (half == 0) {
      accounting.move(batch.counts(), SpanPlace.WAITING, SpanPlace.TOO_LARGE);
      log.lost(SpanPlace.TOO_LARGE, 1);
    } else {
      unwritten.addFirst(Batch.of(batch.spans().subList(half, batch.spans().size()), accounting));
      unwritten.addFirst(Batch.of(batch.spans().subList(0, half), accounting));
    }
  }

  /** Whether all spans before this position were sent or lost. */
  synchronized boolean isSettled(long position) {
    return ring.head() >= position
        && unwritten.isEmpty()
        && deferred.isEmpty()
        && !hasSpooled()
        && (current.isEmpty() || currentBegin >= position);
  }

  /** Writes the remaining spans to the spool, or counts them as lost. Later spans are lost. */
  synchronized void close() {
    if (isClosed) {
      return;
    }
    Optional<Batch> inFlight = current.filter(batch -> !batch.isOnDisk());
    inFlight.ifPresent(unwritten::addFirst);
    current = Optional.empty();
    while (save()) {
      // Each call writes one batch.
    }
    isClosed = true;
    unanswered = inFlight.filter(unwritten::contains);
    do {
      for (Batch batch = unwritten.poll(); batch != null; batch = unwritten.poll()) {
        accounting.move(batch.counts(), SpanPlace.WAITING, SpanPlace.CLOSED);
        log.lost(SpanPlace.CLOSED, batch.spans().size());
      }
      drain().or(this::nextDeferred).ifPresent(unwritten::add);
    } while (!unwritten.isEmpty());
    disk.ifPresent(DiskQueue::close);
  }

  synchronized SpanAccounting.Balance balance() {
    SpanAccounting.Balance balance = accounting.balance();
    SpanPlace place = isClosed ? SpanPlace.CLOSED : SpanPlace.WAITING;
    ring.forEach(span -> balance.add(accounting.name(span.getName()), place, 1));
    drops.forEach((name, reason, spans) -> balance.add(accounting.name(name), reason, spans));
    return balance;
  }

  /** Like {@link #balance}, but without names, so that it does not read the queue. */
  synchronized SpanCounts total() {
    SpanAccounting.Account total = accounting.total();
    total.addEnded(isClosed ? SpanPlace.CLOSED : SpanPlace.WAITING, ring.size());
    drops.forEach((name, reason, spans) -> total.addEnded(reason, spans));
    return total.counts();
  }

  synchronized long spooledBytes() {
    return disk.map(DiskQueue::bytes).orElse(0L);
  }
}
