package io.meshspan.sdk.export;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Flushes of one exporter that wait until their spans are settled. Thread-safe. */
final class PendingFlushes {
  private final ExportQueue queue;
  private final SpanExporter exporter;
  private final ExporterLog log;
  private final List<Flush> flushes = new CopyOnWriteArrayList<>();

  private record Flush(long position, CompletableResultCode result) {
    void complete(boolean isSuccess) {
      var unused = isSuccess ? result.succeed() : result.fail();
    }
  }

  PendingFlushes(ExportQueue queue, SpanExporter exporter, ExporterLog log) {
    this.queue = queue;
    this.exporter = exporter;
    this.log = log;
  }

  /** Adds a flush of all spans that have ended. */
  CompletableResultCode add() {
    CompletableResultCode result = new CompletableResultCode();
    flushes.add(new Flush(queue.end(), result));
    return result;
  }

  boolean isEmpty() {
    return flushes.isEmpty();
  }

  /**
   * Completes the flushes whose spans are sent or lost, once the exporter has flushed, too.
   *
   * @param isUnavailable whether the backend is unavailable, so that all other flushes fail
   */
  void complete(boolean isUnavailable) {
    if (flushes.isEmpty()) {
      return;
    }
    Map<Boolean, List<Flush>> bySettled =
        flushes.stream()
            .collect(Collectors.partitioningBy(flush -> queue.isSettled(flush.position())));
    List<Flush> settled = bySettled.get(true);
    if (!settled.isEmpty()) {
      flushes.removeAll(settled);
      CompletableResultCode exported = flushExporter();
      exported.whenComplete(
          () -> {
            if (!exported.isSuccess()) {
              log.result(ExportResult.NOT_FLUSHED);
            }
            settled.forEach(flush -> flush.complete(exported.isSuccess()));
          });
    }
    if (isUnavailable) {
      flushes.removeAll(bySettled.get(false));
      bySettled.get(false).forEach(flush -> flush.complete(false));
    }
  }

  private CompletableResultCode flushExporter() {
    try {
      return Objects.requireNonNull(exporter.flush(), "flush() returned null");
    } catch (RuntimeException | LinkageError e) {
      log.failedUnexpectedly(e);
      return CompletableResultCode.ofFailure();
    }
  }

  void fail() {
    flushes.forEach(flush -> flush.complete(false));
  }
}
