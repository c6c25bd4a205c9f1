package io.meshspan.backend.metrics;

import io.meshspan.query.statistics.DiskStatistics;
import io.meshspan.store.SpanStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Metrics of the store: its content, limits and disk. */
record StoreMetrics(Callbacks metrics) {
  void register(
      SpanStore store,
      StoreLimitMetrics limits,
      Supplier<Optional<DiskStatistics>> disk,
      Supplier<Optional<String>> problem) {
    metrics.registry().register(new StoreContentMetrics(store));
    gauge(
        "most_spans",
        "Maximum number of stored spans; missing if unlimited.",
        series -> limits.spans().ifPresent(series::set));
    gauge(
        "most_bytes",
        "Maximum size of stored spans in bytes; missing if unlimited.",
        series -> {
          if (limits.bytes() < Long.MAX_VALUE) {
            series.set(limits.bytes());
          }
        });
    gauge(
        "retention_seconds",
        "Maximum age of stored spans; missing if unlimited.",
        series -> limits.age().map(Duration::toSeconds).ifPresent(series::set));
    gauge(
        "disk_bytes",
        "Size on disk, including logs and archived traces.",
        series -> disk.get().map(DiskStatistics::bytes).ifPresent(series::set));
    metrics.gauge(
        "meshspan_store_trouble",
        "1 while the disk or a server of ClickHouse has an error, with its message.",
        List.of("what"),
        series -> problem.get().ifPresent(what -> series.set(1, LabelValues.truncate(what))));
  }

  private void gauge(String name, String help, Consumer<Callbacks.Series> value) {
    metrics.gauge("meshspan_store_" + name, help, List.of(), value);
  }
}
