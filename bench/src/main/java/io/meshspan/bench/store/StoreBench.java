package io.meshspan.bench.store;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.bench.process.TemporaryDirectory;
import io.meshspan.store.disk.DiskStore;
import io.meshspan.store.disk.DiskStoreOptions;
import io.meshspan.store.disk.Durability;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares both durable stores, or measures the embedded one in detail at several sizes. */
@Command(name = "store")
public final class StoreBench implements Callable<Integer> {
  private static final int PRINTED_PARTS = 24; // the JSON has all

  private final ObjectNode results = new ObjectMapper().createObjectNode();

  @Option(names = "--spans", split = ",")
  private List<Long> sizes = new ArrayList<>();

  @Option(names = "--embedded")
  private boolean isEmbeddedOnly;

  @Option(names = "--durability", defaultValue = "sync")
  private WriteMode mode;

  @Option(names = "--in", defaultValue = "${sys:java.io.tmpdir}")
  private Path parent;

  @Option(names = "--json")
  private Path json;

  /** When the store writes to disk. */
  enum WriteMode {
    SYNC,
    INTERVAL
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (TemporaryDirectory directory = TemporaryDirectory.create(parent)) {
      if (isEmbeddedOnly) {
        measure(directory.path());
      } else {
        for (long size : sizes.isEmpty() ? List.of(20_000_000L) : sizes) {
          new StoreComparison(size).run(Files.createTempDirectory(directory.path(), "size-"));
        }
      }
    }
    if (json != null) {
      Files.writeString(json, results.toPrettyString() + "\n");
    }
    return 0;
  }

  private void measure(Path directory) throws IOException, InterruptedException {
    Durability durability =
        mode == WriteMode.SYNC
            ? new Durability.Sync()
            : new Durability.Interval(Duration.ofMillis(200));
    DiskStoreOptions options = DiskStoreOptions.standard().with(durability);
    DiskStore store = DiskStore.open(directory, options);
    IngestRun ingest = new IngestRun(store);
    for (long size :
        sizes.isEmpty() ? List.of(1_000_000L, 10_000_000L) : sizes.stream().sorted().toList()) {
      IngestRun.Cost cost = ingest.fillTo(size);
      awaitMerges(store);
      reportIngest(size, store, cost);
      reportQueries(size, new StoreQueries(store, ingest.sampledTraces(), ingest.now()));
      reportSegments(size, directory);
    }
    store.close();
    long before = System.nanoTime();
    DiskStore.open(directory, options).close();
    figure("opening the store again", "s", (System.nanoTime() - before) / 1e9);
  }

  /** Waits until the segments no longer change. */
  static void awaitMerges(DiskStore store) throws IOException, InterruptedException {
    long last = -1;
    for (long now = store.segmentBytes(); now != last; now = store.segmentBytes()) {
      last = now;
      TimeUnit.SECONDS.sleep(6);
    }
  }

  private void reportIngest(long size, DiskStore store, IngestRun.Cost cost) {
    System.out.printf(Locale.ROOT, "%n%,d spans (%,d more)%n", size, cost.spans());
    figure("spans per CPU second", "", cost.spans() / cost.cpuSeconds());
    figure("spans per second of appending", "", cost.spans() / cost.appendSeconds());
    figure("rejected batches, sent again", "", (double) cost.rejections());
    figure(
        "bytes per span in segments",
        "B",
        (double) store.segmentBytes() / Math.max(1, store.segmentSpans()));
    System.gc();
    long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    figure("heap after a collection", "MB", heap / 1e6);
  }

  private void reportSegments(long size, Path directory) throws IOException {
    ObjectNode parts = results.withObject("/bytesPerSpan").putObject(Long.toString(size));
    Map<String, Double> perSpan = SegmentBytes.perSpan(directory);
    perSpan.forEach(parts::put);
    System.out.println("  bytes per span in segments, by part");
    perSpan.entrySet().stream()
        .limit(PRINTED_PARTS)
        .forEach(
            part ->
                System.out.printf(
                    Locale.ROOT, "    %-40s %14.2f B%n", part.getKey(), part.getValue()));
  }

  private void reportQueries(long size, StoreQueries queries) {
    ObjectNode latencies = results.putObject(Long.toString(size));
    queries
        .run()
        .forEach(
            (query, times) -> {
              double p50 = times.at(0.5) / 1e6;
              double p99 = times.at(0.99) / 1e6;
              System.out.printf(
                  Locale.ROOT, "  %-42s p50 %8.2f ms, p99 %8.2f ms%n", query, p50, p99);
              latencies.putObject(query).put("p50Millis", p50).put("p99Millis", p99);
            });
  }

  private void figure(String what, String unit, double value) {
    System.out.printf(Locale.ROOT, "  %-42s %,14.1f %s%n", what, value, unit);
    results
        .withArray("figures")
        .addObject()
        .put("what", what)
        .put("unit", unit)
        .put("value", value);
  }
}
