package io.meshspan.cli.transfer;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.function.LongSupplier;

/** Passes the bytes of an export on, and says every ten seconds how many they were. */
final class ExportProgress extends FilterOutputStream {
  private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

  private final PrintWriter messages;
  private final LongSupplier nanoTime;
  private long bytes;
  private long reportedBytes;
  private long reportedAt;

  ExportProgress(OutputStream out, PrintWriter messages, LongSupplier nanoTime) {
    super(out);
    this.messages = messages;
    this.nanoTime = nanoTime;
    this.reportedAt = nanoTime.getAsLong();
  }

  @Override
  public void write(int value) throws IOException {
    out.write(value);
    bytes++;
  }

  @Override
  public void write(byte[] from, int offset, int length) throws IOException {
    out.write(from, offset, length);
    bytes += length;
    long nanos = nanoTime.getAsLong() - reportedAt;
    if (nanos >= INTERVAL_NANOS) {
      messages.printf(
          Locale.ROOT,
          "meshspan: %,.0f MB exported, %.1f MB/s%n",
          (double) bytes / 1e6,
          (double) (bytes - reportedBytes) * 1e3 / (double) nanos);
      messages.flush();
      reportedAt += nanos;
      reportedBytes = bytes;
    }
  }
}
