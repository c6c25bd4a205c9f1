package io.meshspan.sdk.export;

import io.meshspan.sdk.threads.DaemonThreads;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One exporter with its queue, its spool and its thread. Never blocks the application or another
 * exporter. Thread-safe.
 */
final class ExportWorker {
  private static final long AFTER_ERROR_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long SOON_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long MAX_AFTER_SENDING_NANOS = TimeUnit.SECONDS.toNanos(2);

  private volatile Consumer<List<SpanData>> listener = spans -> {};
  private final Target target;
  private final BatchSettings settings;
  private final long spoolBytes;
  private final ExporterLog log;
  private final ExportQueue queue;
  private final PendingFlushes flushes;
  private final BatchSplitter splitter = new BatchSplitter(this::export, System::nanoTime);
  private final RetrySchedule schedule = new RetrySchedule();
  private final ReportHeader header = new ReportHeader();
  private final Thread sender;
  private volatile boolean isClosed; // accepts no more spans
  private volatile boolean isEnded; // sends no more spans
  private volatile boolean isSending;
  private volatile boolean isLate;
  private volatile long sendingSince;
  private volatile Optional<Instant> lastSuccess = Optional.empty();
  private volatile Optional<Instant> lastFailure = Optional.empty();
  private long nextBatch;
  private boolean isAtFault; // the current batch, not the backend

  ExportWorker(Target target, BatchSettings settings, long spoolBytes) {
    this.target = target;
    this.settings = settings;
    this.spoolBytes = spoolBytes;
    this.log = new ExporterLog(target, settings.room());
    this.queue = new ExportQueue(settings.room(), settings.batchSize(), log);
    this.flushes = new PendingFlushes(queue, target.exporter(), log);
    this.nextBatch = System.nanoTime() + settings.delayNanos();
    this.sender = DaemonThreads.create("meshspan-export-" + target.name(), this::send);
  }

  void start() {
    sender.start();
  }

  Target target() {
    return target;
  }

  ExporterLog log() {
    return log;
  }

  /** Adds an ended span. Returns whether the queue has just become half full. */
  boolean offer(ReadableSpan span) {
    if (isClosed) {
      queue.drop(span, SpanPlace.CLOSED);
      return false;
    }
    int size = queue.offer(span);
    if (size == settings.batchSize()) {
      LockSupport.unpark(sender);
    }
    return size == settings.room() / 2;
  }

  private void send() {
    try {
      // On this thread, so that reading a full spool does not delay the application's start.
      settings.spool().ifPresent(all -> queue.spoolTo(all.resolve(target.name()), spoolBytes));
    } catch (Throwable e) { // such as an OutOfMemoryError: continue without a spool
      log.failedUnexpectedly(e);
    }
    while (!isEnded) {
      try {
        Optional<Batch> batch = due();
        if (batch.isPresent()) {
          sendingSince = System.nanoTime();
          isSending = true;
          List<SpanData> spans = batch.get().spans();
          try {
            settle(spans, splitter.send(spans));
          } finally {
            isSending = false;
            isLate = false;
          }
        }
        flushes.complete(false);
        log.logLosses();
        if (batch.isEmpty()) {
          DaemonThreads.park(untilNext());
        }
      } catch (Throwable e) { // such as an OutOfMemoryError: no other thread would send the spans
        try {
          log.failedUnexpectedly(e);
        } catch (Throwable again) {
          // A full heap has no room for the line either.
        }
        DaemonThreads.park(AFTER_ERROR_NANOS);
      }
    }
  }

  /**
   * The batch to send now. A flush skips the delay and the backoff, but not a pause that the
   * backend requested; closing skips that, too.
   */
  private Optional<Batch> due() {
    if (schedule.isThrottled() && !isClosed) {
      flushes.complete(true);
      return Optional.empty();
    }
    boolean isFlushing = !flushes.isEmpty();
    if (!isFlushing && schedule.isPaused()) {
      return Optional.empty();
    }
    long now = System.nanoTime();
    boolean isTime = now - nextBatch >= 0;
    if (isTime) {
      nextBatch = now + settings.delayNanos();
    }
    return queue.next(!isFlushing && !isTime);
  }

  private long untilNext() {
    long now = System.nanoTime();
    if (!flushes.isEmpty()) {
      return SOON_NANOS; // a span is being added to the queue
    }
    return Math.max(1, Math.max(nextBatch - now, schedule.notBefore() - now));
  }

  void onExport(Consumer<List<SpanData>> listener) {
    this.listener = listener;
  }

  private ExportResult export(List<SpanData> spans) {
    try {
      listener.accept(spans);
    } catch (RuntimeException | Error e) {
      // A listener must not cost a batch.
    }
    Supplier<ExportResult> export =
        () -> ExportResult.of(target.exporter(), spans, settings.timeoutNanos(), this::late);
    ExportResult result =
        settings.sendsHeader() ? header.during(queue.total(), spans.size(), export) : export.get();
    return isAtFault && result.kind() == ExportResult.Kind.UNCLEAR ? result.asRejected() : result;
  }

  /** Called when an export times out. It continues, but flushes no longer wait for it. */
  private void late() {
    isLate = true;
    log.result(ExportResult.LATE);
    unavailable();
    log.logLosses();
  }

  private void settle(List<SpanData> spans, ExportResult result) {
    log.result(result);
    isAtFault = false;
    switch (result.kind()) {
      case ACCEPTED -> {
        queue.suspects().accepted(spans);
        queue.settle(result.lostSpans());
        lastSuccess = Optional.of(Instant.now());
        log.delivered();
        schedule.reset();
      }
      case REJECTED -> {
        queue.settle(splitter.giveUp(spans, SpanPlace.REFUSED));
        lastFailure = Optional.of(Instant.now());
        schedule.reset();
      }
      case RETRY -> retry(result.retryDelay());
      case UNCLEAR -> {
        if (schedule.shouldDefer() && !isEnded) {
          defer(spans, result.retryDelay());
        } else {
          retry(result.retryDelay());
        }
      }
    }
  }

  /** Sends other batches first, or starts to look for the spans that make this one fail. */
  private void defer(List<SpanData> spans, Duration retryDelay) {
    lastFailure = Optional.of(Instant.now());
    isAtFault = queue.suspects().isAtFault(splitter.unsettled(spans));
    if (isAtFault) {
      schedule.reset();
      return;
    }
    queue.settle(splitter.giveUp(spans, SpanPlace.WAITING));
    saveAll();
    if (!schedule.defer(retryDelay)) {
      unavailable();
    }
  }

  private void retry(Duration retryDelay) {
    if (isEnded) {
      return;
    }
    schedule.failed(retryDelay);
    saveAll();
    queue.putBack();
    unavailable();
  }

  private void saveAll() {
    while (queue.save()) {
      // Each call writes one batch.
    }
  }

  private void unavailable() {
    lastFailure = Optional.of(Instant.now());
    log.unavailable(queue.hasSpool());
    flushes.complete(true);
  }

  /** Moves spans to the spool if they are overdue or the queue is half full. */
  void saveOverdue() {
    boolean isStuck = isSending && System.nanoTime() - sendingSince > OVERDUE_NANOS;
    boolean isOverdue = schedule.isPaused() || isStuck || queue.hasSpooled();
    while ((isOverdue || queue.isHalfFull()) && queue.save()) {
      // Each call writes one batch.
    }
  }

  /** Succeeds once all ended spans are sent or lost; fails if the backend is unavailable. */
  CompletableResultCode flush() {
    CompletableResultCode result = flushes.add();
    LockSupport.unpark(sender);
    return isEnded || (isLate && !isClosed) ? result.fail() : result;
  }

  /**
   * Sends the remaining spans, writes the rest to the spool, and ends. A quarter of the limit, at
   * most two seconds, is reserved for what follows the sending.
   */
  boolean close(long limitNanos) {
    isClosed = true;
    long afterSending = Math.min(MAX_AFTER_SENDING_NANOS, limitNanos / 4);
    long sending = Math.max(1, limitNanos - afterSending);
    boolean isSent = flush().join(sending, TimeUnit.NANOSECONDS).isSuccess();
    isEnded = true;
    awaitLastResponse(afterSending / 2);
    queue.close();
    flushes.fail();
    log.logLosses();
    closeExporter(afterSending / 4);
    return isSent;
  }

  /** The backend may have accepted the current batch, which the next start would send again. */
  private void awaitLastResponse(long nanos) {
    LockSupport.unpark(sender);
    try {
      sender.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void closeExporter(long nanos) {
    try {
      target.exporter().shutdown().join(Math.max(1, nanos), TimeUnit.NANOSECONDS);
    } catch (RuntimeException | LinkageError e) {
      log.failedUnexpectedly(e);
    }
  }

  ExporterHealth health() {
    SpanAccounting.Balance balance = queue.balance();
    return new ExporterHealth(
        target.name(),
        target.endpoint(),
        balance.total(),
        balance.byName(),
        queue.spooledBytes(),
        lastSuccess,
        lastFailure,
        log.lastAnswer());
  }

  @Override
  public String toString() {
    return target.exporter().toString();
  }
}
