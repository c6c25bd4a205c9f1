package io.meshspan.backend.metrics;

import io.meshspan.query.limits.StoreWarnings;
import io.meshspan.store.SpanStore;
import io.meshspan.store.StoreCounts;
import io.meshspan.store.StoreUnavailableException;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.stream.DoubleStream;

/**
 * Metrics of a store's content. They are absent while a shard does not respond, since a lower value
 * would look like lost spans.
 */
final class StoreContentMetrics implements MultiCollector {
  private static final double NANOS_PER_SECOND = 1e9;

  private final SpanStore store;

  StoreContentMetrics(SpanStore store) {
    this.store = store;
  }

  @Override
  public MetricSnapshots collect() {
    StoreWarnings warnings = new StoreWarnings();
    try {
      MetricSnapshots content = read(store.withWarnings(warnings::add));
      return warnings.isPartial() ? MetricSnapshots.of() : content;
    } catch (StoreUnavailableException reportedAsProblem) {
      return MetricSnapshots.of();
    }
  }

  private static MetricSnapshots read(SpanStore store) {
    StoreCounts counts = store.counts();
    return MetricSnapshots.of(
        gauge("spans", "Stored spans.", DoubleStream.of((double) counts.spans())),
        gauge("traces", "Stored traces.", DoubleStream.of((double) counts.traces())),
        gauge(
            "earliest_span_timestamp_seconds",
            "Start of the earliest stored span, in seconds since 1970.",
            store.earliestStart().stream().mapToDouble(nanos -> nanos / NANOS_PER_SECOND)),
        CounterSnapshot.builder()
            .name("meshspan_store_dropped_spans")
            .help("Spans that were dropped, to free space or for their age.")
            .dataPoint(
                CounterDataPointSnapshot.builder().value((double) counts.spansDropped()).build())
            .build());
  }

  private static GaugeSnapshot gauge(String name, String help, DoubleStream valueIfAny) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name("meshspan_store_" + name).help(help);
    valueIfAny.forEach(
        value -> gauge.dataPoint(GaugeDataPointSnapshot.builder().value(value).build()));
    return gauge.build();
  }
}
