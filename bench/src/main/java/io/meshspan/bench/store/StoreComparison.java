package io.meshspan.bench.store;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.clickhouse.ClickHouseOptions;
import io.meshspan.store.clickhouse.ClickHouseStore;
import io.meshspan.store.disk.DiskStore;
import io.meshspan.store.disk.DiskStoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Writes the same spans to the embedded store and to two shards of ClickHouse, and queries both.
 */
final class StoreComparison {
  private static final int RATE = 10_000;
  private static final long PACED_SPANS = 60L * RATE;
  private static final long SDK_SPANS = 50_000;

  private final long spans;
  private final long start;

  StoreComparison(long spans) {
    this.spans = spans;
    // The spans end an hour before now, so that the diagnosis has nothing to do.
    this.start =
        TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())
            - TimeUnit.HOURS.toNanos(1)
            - spans * nanosPerSpan();
  }

  private static long nanosPerSpan() {
    return TimeUnit.SECONDS.toNanos(1) / RATE;
  }

  /** What is known of a store while it is measured. */
  private final class Column {
    final Map<String, Double> figures = new LinkedHashMap<>();
    final OtlpRequests requests = new OtlpRequests(start, nanosPerSpan());
    WriteCost cost;

    void write(SpanStore store, LongSupplier serverNanos, WriteCost.Merges merges)
        throws IOException, InterruptedException {
      cost = new WriteCost(store, requests, serverNanos, merges);
      long paced = Math.min(PACED_SPANS, spans / 4);
      WriteCost.Result full = cost.atFullSpeed(spans - paced - SDK_SPANS);
      figures.put("writing at full speed, processor µs a span", full.micros());
      figures.put("… of that in Meshspan", full.ownMicros());
      figures.put("… spans a second, beside the generator", full.spansPerSecond());
      WriteCost.Result steady = cost.atRate(paced, RATE);
      figures.put("writing 10,000 spans a second, processor µs a span", steady.micros());
      figures.put("… batch acknowledged, p50 ms", (double) steady.waits().at(0.5) / 1e6);
      figures.put("… p99 ms", (double) steady.waits().at(0.99) / 1e6);
      figures.put(
          "one sender, 512 spans at a time: spans a second",
          cost.fromOneSender(SDK_SPANS).spansPerSecond());
    }

    void query(BackendConfig config, long bytes) {
      figures.put("bytes a span on disk", (double) bytes / (double) cost.spans());
      try (Backend backend = Backend.start(config)) {
        new ViewTimes(
                backend.queryPort(), backend.ports().tempo(), new TimeRange(start, requests.now()))
            .measure(cost.traceIds())
            .forEach((view, millis) -> figures.put(view + ", ms", millis));
      }
    }
  }

  void run(Path directory) throws IOException, InterruptedException {
    Map<String, Double> embedded = embedded(directory.resolve("embedded"));
    Map<String, Double> clickHouse = clickHouse(directory);
    System.out.printf(
        Locale.ROOT, "| %,d spans | embedded | ClickHouse | ratio |%n|---|---|---|---|%n", spans);
    embedded.forEach(
        (what, ours) ->
            System.out.printf(
                Locale.ROOT,
                "| %s | %s | %s | %.2fx |%n",
                what,
                figure(ours),
                figure(clickHouse.get(what)),
                clickHouse.get(what) / ours));
  }

  private static String figure(double value) {
    return String.format(Locale.ROOT, value < 100 ? "%.1f" : "%,.0f", value);
  }

  private Map<String, Double> embedded(Path data) throws IOException, InterruptedException {
    Column column = new Column();
    long bytes;
    try (DiskStore store = DiskStore.open(data, DiskStoreOptions.standard())) {
      column.write(store, () -> 0, () -> StoreBench.awaitMerges(store));
      bytes = store.bytes();
    }
    column.query(BackendConfig.onFreePorts().withData(data), bytes);
    return column.figures;
  }

  private Map<String, Double> clickHouse(Path directory) throws IOException, InterruptedException {
    Column column = new Column();
    try (LocalShards shards = LocalShards.start(directory)) {
      ClickHouseOptions options = ClickHouseOptions.of(shards.urls());
      long bytes;
      try (ClickHouseStore store = ClickHouseStore.open(options)) {
        column.write(store, shards::cpuNanos, shards::awaitMerges);
        bytes = store.bytes();
      }
      column.query(BackendConfig.onFreePorts().withClickHouse(options), bytes);
    }
    return column.figures;
  }
}
