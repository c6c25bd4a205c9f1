package io.meshspan.sdk.export;

import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Limits of queues, batches and the spool: {@code OTEL_BSP_*} and {@code MESHSPAN_SPOOL_*}.
 *
 * @param room the capacity of an exporter's queue, in spans
 * @param batchSize the maximum number of spans per request
 * @param delayNanos the maximum delay before spans are sent
 * @param timeoutNanos the timeout of an export
 * @param spool the spool directory; empty to keep spans in memory only
 * @param spoolBytes the maximum size of the spool, for all exporters
 * @param sendsHeader whether OTLP requests have the header {@code Meshspan-Exporter}
 */
public record BatchSettings(
    int room,
    int batchSize,
    long delayNanos,
    long timeoutNanos,
    Optional<Path> spool,
    long spoolBytes,
    boolean sendsHeader) {
  private static final Duration NO_DELAY = Duration.ofMillis(1);
  private static final Duration NO_LIMIT = Duration.ofDays(1);

  /** Settings with which the header is sent. */
  public BatchSettings(
      int room,
      int batchSize,
      long delayNanos,
      long timeoutNanos,
      Optional<Path> spool,
      long spoolBytes) {
    this(room, batchSize, delayNanos, timeoutNanos, spool, spoolBytes, true);
  }

  static BatchSettings of(ConfigProperties settings) {
    int room = Settings.QUEUE_SIZE.of(settings);
    return new BatchSettings(
        room,
        Math.min(Settings.BATCH_SIZE.of(settings), room),
        nanos(Settings.DELAY.of(settings), NO_DELAY),
        nanos(Settings.ANSWER_TIMEOUT.of(settings), NO_LIMIT),
        Settings.SPOOL.given(settings),
        Settings.SPOOL_BYTES.of(settings),
        Settings.EXPORTER_HEADER.of(settings).equals("on"));
  }

  private static long nanos(Duration value, Duration zero) {
    return (value.isZero() ? zero : value).toNanos();
  }
}
