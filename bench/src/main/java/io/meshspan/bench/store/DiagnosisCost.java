package io.meshspan.bench.store;

import io.meshspan.backend.metrics.BackendMetrics;
import io.meshspan.backend.metrics.StoreLimitMetrics;
import io.meshspan.bench.process.TemporaryDirectory;
import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.Span;
import io.meshspan.store.disk.DiskStore;
import io.meshspan.store.disk.DiskStoreOptions;
import io.meshspan.store.disk.Retention;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * What the diagnosis adds to decoding, storing and counting 10,000 spans a second of simulated
 * time.
 */
@Command(name = "diagnosis-cost")
public final class DiagnosisCost implements Callable<Integer> {
  private static final long NANOS_PER_SPAN = 100_000;
  private static final long WARM_UP_SPANS = 1_000_000;
  private static final long MEASURED_SPANS = 1_000_000;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private Diagnosis rules;
  private long evaluatedAt;
  private long cpuNanos;
  private long countNanos;
  private BackendMetrics metrics;

  DiagnosisCost() {}

  @Override
  public Integer call() throws IOException {
    rules = new Diagnosis(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS);
    DiskStoreOptions options =
        DiskStoreOptions.standard().with(new Retention(Duration.ofDays(36_500), Long.MAX_VALUE));
    try (TemporaryDirectory directory = TemporaryDirectory.create(Path.of("bench", "target"));
        DiskStore store = DiskStore.open(directory.path(), options);
        IngestRun run = new IngestRun(store, NANOS_PER_SPAN, this::observe)) {
      metrics =
          new BackendMetrics(
              store,
              new StoreLimitMetrics(OptionalLong.empty(), Long.MAX_VALUE, Optional.empty()),
              Optional::empty,
              Clock.systemUTC());
      var unused = run.fillTo(WARM_UP_SPANS);
      long decodeBefore = run.decodeCpuNanos();
      cpuNanos = 0;
      countNanos = 0;
      IngestRun.Cost cost = run.fillTo(WARM_UP_SPANS + MEASURED_SPANS);
      double ingest =
          cost.cpuSeconds() * 1e9 + (double) (run.decodeCpuNanos() - decodeBefore + countNanos);
      System.out.printf(
          Locale.ROOT,
          "decoding, storing and span metrics:  %.0f ns a span%ndiagnosis: %.0f ns a span, %.1f %% more%n",
          ingest / cost.spans(),
          (double) cpuNanos / cost.spans(),
          100.0 * cpuNanos / ingest);
    }
    long with = usedHeap();
    rules = null;
    System.out.printf(Locale.ROOT, "heap of the diagnosis: %.0f MB%n", (with - usedHeap()) / 1e6);
    return 0;
  }

  /** In the order of the backend, since the first to read a batch loads it into the cache. */
  private void observe(List<Span> batch, long now) {
    long start = threads.getCurrentThreadCpuTime();
    metrics.record(batch);
    long before = threads.getCurrentThreadCpuTime();
    countNanos += before - start;
    rules.observe(batch, now);
    if (now - evaluatedAt >= Diagnosis.INTERVAL.toNanos()) {
      evaluatedAt = now;
      var unused = rules.evaluate(now);
    }
    cpuNanos += threads.getCurrentThreadCpuTime() - before;
  }

  private static long usedHeap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
