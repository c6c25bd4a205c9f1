package io.meshspan.api.core;

import java.util.List;
import java.util.Objects;

/**
 * A metric of the registry.
 *
 * @param name for example {@code raft.term}
 * @param instrument the type of instrument
 * @param unit in UCUM notation, for example {@code s} or {@code {term}}
 * @param brief a one-sentence description
 * @param buckets the upper bounds of a histogram's buckets, ascending; empty for OpenTelemetry's
 *     default and for other instruments
 */
public record MetricType(
    String name, Instrument instrument, String unit, String brief, List<Double> buckets) {
  /** Creates a metric with default buckets. */
  public MetricType(String name, Instrument instrument, String unit, String brief) {
    this(name, instrument, unit, brief, List.of());
  }

  public MetricType {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(instrument, "instrument");
    Objects.requireNonNull(unit, "unit");
    Objects.requireNonNull(brief, "brief");
    buckets = List.copyOf(buckets);
    if (!buckets.isEmpty() && instrument != Instrument.HISTOGRAM) {
      throw new IllegalArgumentException(name + ": only a histogram has buckets");
    }
  }

  /** The type of instrument. */
  public enum Instrument {
    /** Keeps the last value. */
    GAUGE,
    /** Sums non-negative values. */
    COUNTER,
    /** Counts values by bucket. */
    HISTOGRAM
  }
}
