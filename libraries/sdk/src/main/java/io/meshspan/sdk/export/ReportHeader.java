package io.meshspan.sdk.export;

import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * The header in which an exporter tells the backend what else is waiting, and what it has lost:
 * {@code id=5f0c9a1e7b3d2468,pending=120,queue_full=3}. Other backends ignore it.
 */
final class ReportHeader {
  static final String NAME = "Meshspan-Exporter";

  /** OpenTelemetry's interfaces lie between worker and transport, and have no place for it. */
  private static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

  // Spooled spans have the resource of an earlier process, so that does not identify the exporter.
  private final String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());

  /** The value for a request that this thread sends now. */
  static Optional<String> current() {
    return Optional.ofNullable(CURRENT.get());
  }

  /** Runs an export of this many spans, which count as no longer waiting. */
  <T> T during(SpanCounts counts, int sent, Supplier<T> export) {
    StringBuilder text = new StringBuilder("id=").append(id);
    text.append(",pending=").append(Math.max(0, counts.pending() - sent));
    for (SpanPlace place : SpanPlace.values()) {
      if (place.isLost() && counts.at(place) > 0) {
        text.append(',').append(place.key()).append('=').append(counts.at(place));
      }
    }
    CURRENT.set(text.toString());
    try {
      return export.get();
    } finally {
      CURRENT.remove();
    }
  }
}
