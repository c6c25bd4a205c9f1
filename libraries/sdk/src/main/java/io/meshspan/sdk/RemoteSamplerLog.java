package io.meshspan.sdk;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * Shortens and rate-limits the log of OpenTelemetry's remote sampler, which logs a stack trace for
 * each failed request. Thread-safe.
 */
final class RemoteSamplerLog implements Filter {
  private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final LongSupplier nanoTime;
  private final AtomicLong loggedAt;

  RemoteSamplerLog(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.loggedAt = new AtomicLong(nanoTime.getAsLong() - INTERVAL_NANOS);
  }

  @Override
  public boolean isLoggable(LogRecord line) {
    long last = loggedAt.get();
    long now = nanoTime.getAsLong();
    if (now - last < INTERVAL_NANOS || !loggedAt.compareAndSet(last, now)) {
      return false;
    }
    String reason = line.getThrown() == null ? line.getMessage() : String.valueOf(line.getThrown());
    line.setThrown(null);
    line.setLevel(Level.WARNING);
    line.setMessage(
        "The remote sampler cannot fetch its strategy and keeps the last one. Check the endpoint in"
            + " OTEL_TRACES_SAMPLER_ARG ("
            + reason
            + ").");
    return true;
  }
}
