package io.meshspan.backend.metrics;

import io.meshspan.query.DiskStatistics;
import io.meshspan.store.SpanStore;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Metrics of the store: its content, limits and disk. */
final class StoreMetrics {
  private final PrometheusRegistry registry;

  StoreMetrics(PrometheusRegistry registry) {
    this.registry = registry;
  }

  void register(
      SpanStore store,
      StoreLimitMetrics limits,
      Supplier<Optional<DiskStatistics>> disk,
      Supplier<Optional<String>> problem) {
    registry.register(new StoreContentMetrics(store));
    registerLimits(limits);
    registerDisk(disk);
    registerProblem(problem);
  }

  private void registerLimits(StoreLimitMetrics limits) {
    gauge(
        "most_spans",
        "Maximum number of stored spans; missing if unlimited.",
        value -> limits.spans().ifPresent(value::call));
    gauge(
        "most_bytes",
        "Maximum size of stored spans in bytes; missing if unlimited.",
        value -> {
          if (limits.bytes() < Long.MAX_VALUE) {
            value.call((double) limits.bytes());
          }
        });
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
  }

  private void registerProblem(Supplier<Optional<String>> problem) {
    GaugeWithCallback.builder()
        .name("meshspan_store_trouble")
        .help("1 while the disk or a server of ClickHouse has an error, with its message.")
        .labelNames("what")
        .callback(
            value -> problem.get().ifPresent(what -> value.call(1, LabelValues.truncate(what))))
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
