package io.meshspan.sdk.export;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The state of one exporter.
 *
 * @param exporter its name in {@code OTEL_TRACES_EXPORTER}
 * @param endpoint empty if unknown
 * @param spans all spans that it received
 * @param byName spans by name: the first 500 names, and {@code (others)}
 * @param spoolBytes the size of its spool
 * @param lastSuccess when the backend last accepted spans
 * @param lastFailure when an export last failed
 * @param lastAnswer the last error or warning; empty after a success without one
 */
public record ExporterHealth(
    String exporter,
    String endpoint,
    SpanCounts spans,
    Map<String, SpanCounts> byName,
    long spoolBytes,
    Optional<Instant> lastSuccess,
    Optional<Instant> lastFailure,
    String lastAnswer) {
  /** Copies the map. */
  public ExporterHealth {
    byName = Map.copyOf(byName);
  }
}
