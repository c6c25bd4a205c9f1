package io.meshspan.sdk.export;

import io.meshspan.sdk.otlp.MalformedOtlpException;
import io.meshspan.sdk.otlp.OtlpReader;
import io.meshspan.sdk.otlp.OtlpWriter;
import io.meshspan.sdk.spool.Spool;
import io.meshspan.sdk.spool.SpoolLosses;
import io.meshspan.sdk.spool.SpooledBatch;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An exporter's queue on disk. Updates the span accounting. Disk errors are logged, not thrown:
 * spans then stay in memory. Not thread-safe.
 */
final class DiskQueue implements AutoCloseable {
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Spool spool;
  private final long maxBytes;
  private final SpanAccounting accounting;
  private final ExporterLog log;
  private boolean isReadable = true;
  private boolean isPaused;
  private long pausedAt;

  private DiskQueue(Spool spool, long maxBytes, SpanAccounting accounting, ExporterLog log) {
    this.spool = spool;
    this.maxBytes = maxBytes;
    this.accounting = accounting;
    this.log = log;
  }

  /** Opens the spool; empty if the directory cannot be used, which is logged. */
  static Optional<DiskQueue> open(
      Path directory, long maxBytes, SpanAccounting accounting, ExporterLog log) {
    try {
      Spool spool = Spool.open(directory, maxBytes, new Losses(accounting, log));
      accounting.found(spool.found());
      if (spool.damagedBytes() > 0) {
        log.damaged(directory, spool.damagedBytes());
      }
      return Optional.of(new DiskQueue(spool, maxBytes, accounting, log));
    } catch (IOException | RuntimeException e) {
      log.noSpool(directory, e);
      return Optional.empty();
    }
  }

  boolean isEmpty() {
    return !isReadable || spool.isEmpty();
  }

  long bytes() {
    return spool.bytes();
  }

  /**
   * The oldest spans. Merges small batches into one request, since a slow exporter would otherwise
   * never catch up. Suspect batches are sent alone.
   */
  Optional<Batch> head(int maxSpans, SuspectBatches suspects) {
    while (!isEmpty()) {
      try {
        Optional<SpooledBatch> oldest = spool.head();
        if (oldest.isEmpty()) {
          return Optional.empty();
        }
        Optional<List<SpanData>> spans = read(oldest.get());
        if (spans.isPresent()) {
          return Optional.of(
              suspects.contains(spans.get())
                  ? new Batch(spans.get(), Map.of(), List.of(oldest.get()))
                  : withNext(oldest.get(), spans.get(), maxSpans, suspects));
        }
        accounting.move(oldest.get().spansByType(), SpanPlace.SPOOLED, SpanPlace.DAMAGED);
        spool.release(oldest.get());
      } catch (IOException e) {
        isReadable = false; // until the next start, new spans bypass the spool
        log.diskFailed(e);
      }
    }
    return Optional.empty();
  }

  private Batch withNext(
      SpooledBatch oldest, List<SpanData> read, int maxSpans, SuspectBatches suspects)
      throws IOException {
    List<SpooledBatch> places = new ArrayList<>(List.of(oldest));
    List<SpanData> spans = new ArrayList<>(read);
    Optional<SpooledBatch> next = spool.after(oldest);
    while (next.isPresent() && spans.size() + next.get().spans() <= maxSpans) {
      Optional<List<SpanData>> more = read(next.get());
      if (more.isEmpty() || suspects.contains(more.get())) {
        break;
      }
      spans.addAll(more.get());
      places.add(next.get());
      next = spool.after(next.get());
    }
    return new Batch(spans, Map.of(), places);
  }

  /** Empty if the checksum is correct but the payload is not valid OTLP. */
  private static Optional<List<SpanData>> read(SpooledBatch batch) {
    try {
      return Optional.of(OtlpReader.spans(batch.payload()));
    } catch (MalformedOtlpException e) {
      return Optional.empty();
    }
  }

  boolean isWritable() {
    return isReadable && !(isPaused && System.nanoTime() - pausedAt < RETRY_NANOS);
  }

  /**
   * Appends a batch. If space is short, only high-priority spans are kept.
   *
   * @return the batch with its place on disk; empty after a disk error
   * @throws TooLargeException if the batch exceeds the maximum record size
   */
  Optional<Batch> append(Batch batch) throws TooLargeException {
    boolean isShort = spool.bytes() > DropPriority.forAll(maxBytes);
    List<SpanData> kept =
        isShort ? batch.spans().stream().filter(DropPriority::isHigh).toList() : batch.spans();
    Map<String, Integer> counts = isShort ? Batch.count(kept, accounting) : batch.counts();
    List<SpooledBatch> written = List.of();
    try {
      if (!kept.isEmpty()) {
        byte[] payload = OtlpWriter.request(kept);
        if (payload.length > spool.mostPayloadBytes()) {
          throw new TooLargeException();
        }
        written = List.of(spool.append(counts, payload));
      }
      isPaused = false;
    } catch (IOException e) {
      isPaused = true;
      pausedAt = System.nanoTime();
      log.diskFailed(e);
      return Optional.empty();
    }
    accounting.move(batch.counts(), SpanPlace.WAITING, SpanPlace.SPOOLED);
    if (isShort) {
      countDropped(batch.counts(), counts);
    }
    return Optional.of(new Batch(batch.spans(), batch.counts(), written));
  }

  private void countDropped(Map<String, Integer> all, Map<String, Integer> kept) {
    all.forEach(
        (name, count) -> {
          int dropped = count - kept.getOrDefault(name, 0);
          if (dropped > 0) {
            accounting.move(Map.of(name, dropped), SpanPlace.SPOOLED, SpanPlace.SPOOL_FULL);
            log.lost(SpanPlace.SPOOL_FULL, dropped);
          }
        });
  }

  /** Removes delivered spans; the spool may have dropped them already to make room. */
  void release(Batch batch) {
    for (SpooledBatch each : batch.onDisk()) {
      SpanPlace place = spool.holds(each) ? SpanPlace.SPOOLED : SpanPlace.SPOOL_FULL;
      accounting.move(each.spansByType(), place, SpanPlace.EXPORTED);
      try {
        spool.release(each);
      } catch (IOException e) { // counted as exported, but may be sent again after a restart
        log.diskFailed(e);
      }
    }
  }

  @Override
  public void close() {
    try {
      spool.close();
    } catch (IOException e) {
      log.diskFailed(e);
    }
  }

  /** The batch must be split. */
  static final class TooLargeException extends Exception {}

  private record Losses(SpanAccounting accounting, ExporterLog log) implements SpoolLosses {
    @Override
    public void madeRoom(Map<String, Integer> spansByType) {
      lost(spansByType, SpanPlace.SPOOL_FULL);
    }

    @Override
    public void damaged(Map<String, Integer> spansByType) {
      lost(spansByType, SpanPlace.DAMAGED);
    }

    private void lost(Map<String, Integer> spans, SpanPlace reason) {
      accounting.move(spans, SpanPlace.SPOOLED, reason);
      log.lost(reason, spans.values().stream().mapToLong(Integer::longValue).sum());
    }
  }
}
