package io.meshspan.backend.metrics;

import io.meshspan.query.DiskStatistics;
import io.meshspan.store.SpanStore;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Metrics of the store: its content, limits and disk. */
final class StoreMetrics {
  private static final double NANOS_PER_SECOND = 1e9;

  private final PrometheusRegistry registry;

  StoreMetrics(PrometheusRegistry registry) {
    this.registry = registry;
  }

  void register(
      SpanStore store, StoreLimitMetrics limits, Supplier<Optional<DiskStatistics>> disk) {
    registerContent(store);
    registerLimits(limits);
    registerDisk(disk);
  }

  private void registerContent(SpanStore store) {
    gauge("spans", "Stored spans.", value -> value.call((double) store.counts().spans()));
    gauge("traces", "Stored traces.", value -> value.call((double) store.counts().traces()));
    gauge(
        "earliest_span_timestamp_seconds",
        "Start of the earliest stored span, in seconds since 1970.",
        value -> store.earliestStart().ifPresent(nanos -> value.call(nanos / NANOS_PER_SECOND)));
    CounterWithCallback.builder()
        .name("meshspan_store_dropped_spans")
        .help("Spans that were dropped, to free space or for their age.")
        .callback(value -> value.call((double) store.counts().spansDropped()))
        .register(registry);
  }

  private void registerLimits(StoreLimitMetrics limits) {
    gauge(
        "most_spans",
        "Maximum number of stored spans; missing if unlimited.",
        value -> limits.spans().ifPresent(value::call));
    gauge(
        "most_bytes",
        "Maximum size of stored spans in bytes.",
        value -> value.call((double) limits.bytes()));
    gauge(
        "retention_seconds",
        "Maximum age of stored spans; missing if unlimited.",
        value -> limits.age().ifPresent(age -> value.call((double) age.toSeconds())));
  }

  private void registerDisk(Supplier<Optional<DiskStatistics>> disk) {
    gauge(
        "disk_bytes",
        "Size on disk, including logs and archived traces.",
        value -> disk.get().ifPresent(statistics -> value.call((double) statistics.bytes())));
    GaugeWithCallback.builder()
        .name("meshspan_store_trouble")
        .help("1 while the disk has an error, with its message.")
        .labelNames("what")
        .callback(
            value ->
                disk.get()
                    .flatMap(DiskStatistics::trouble)
                    .ifPresent(trouble -> value.call(1, LabelValues.truncate(trouble))))
        .register(registry);
  }

  private void gauge(String name, String help, Consumer<GaugeWithCallback.Callback> value) {
    GaugeWithCallback.builder()
        .name("meshspan_store_" + name)
        .help(help)
        .callback(value)
        .register(registry);
  }
}
