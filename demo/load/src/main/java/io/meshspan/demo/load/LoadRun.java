package io.meshspan.demo.load;

import io.meshspan.demo.load.mesh.Histogram;
import io.meshspan.demo.load.mesh.SyntheticMesh;
import io.meshspan.sdk.export.BatchExport;
import io.meshspan.sdk.export.BatchSettings;
import io.meshspan.sdk.export.Target;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;

/**
 * A running load test: plays a synthetic mesh at the given rate and exports its spans with the
 * pipeline of {@code MeshspanSdk}.
 */
final class LoadRun {
  /** Limit for sending the remaining spans after the last was created. */
  static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);

  /** Additional time to write the rest to the spool. */
  private static final Duration SPOOL_TIMEOUT = Duration.ofSeconds(3);

  /** Traces start in the past, so that their spans have ended when they are sent. */
  private static final long START_OFFSET_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long MAX_CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long PAUSE_NANOS = 500_000;

  /** The defaults of {@code MeshspanSdk}. */
  private static final int QUEUE_SIZE = 16_384;

  private static final int BATCH_SIZE = 1_024;
  private static final Duration SCHEDULE_DELAY = Duration.ofMillis(500);
  private static final Duration EXPORT_TIMEOUT = Duration.ofSeconds(30);
  private static final long SPOOL_BYTES = 512L << 20;

  // Silences the exporters' warnings, which the report sums up. Held, since the log manager
  // references loggers weakly and would lose the filter.
  private static final Logger SDK_LOGGER = Logger.getLogger("io.meshspan.sdk");

  private final LoadPlan plan;
  private final List<BatchExport> exports = new ArrayList<>();
  private final Histogram batchTimes = new Histogram();
  private final ExecutorService threads = Executors.newCachedThreadPool(LoadRun::daemon);
  private final Histogram spanTimes = new Histogram();
  private volatile boolean stopped;

  LoadRun(LoadPlan plan) {
    this.plan = plan;
  }

  /** Blocks until the time is up or {@link #stop} is called, and the remaining spans are sent. */
  LoadReport run() {
    Duration cpuBefore = cpu();
    SDK_LOGGER.setFilter(line -> false);
    SyntheticMesh mesh =
        SyntheticMesh.seeded(plan.seed())
            .nodes(plan.nodes())
            .families(plan.families())
            .processedBy(this::startExport);
    long start = System.nanoTime();
    play(mesh, start);
    double seconds = (System.nanoTime() - start) / 1e9;
    boolean isComplete = !stopped;
    CompletableResultCode.ofAll(exports.stream().map(BatchExport::shutdown).toList())
        .join(SHUTDOWN_TIMEOUT.plus(SPOOL_TIMEOUT).toNanos(), TimeUnit.NANOSECONDS);
    threads.shutdown();
    synchronized (batchTimes) { // a late response may still be recorded
      return new LoadReport(
          plan,
          isComplete,
          seconds,
          LoadAccounting.of(mesh.spans(), exports),
          cpu().minus(cpuBefore),
          spanTimes,
          batchTimes);
    }
  }

  private BatchExport startExport(String node) {
    SpanExporter exporter = new TimedExporter(plan.target().exporter(threads), batchTimes);
    BatchSettings settings =
        new BatchSettings(
            QUEUE_SIZE,
            BATCH_SIZE,
            SCHEDULE_DELAY.toNanos(),
            EXPORT_TIMEOUT.toNanos(),
            plan.spool(),
            SPOOL_BYTES);
    BatchExport export =
        BatchExport.start(
            List.of(new Target(node, plan.target().toString(), "--endpoint", exporter)),
            settings,
            SHUTDOWN_TIMEOUT);
    exports.add(export);
    return export;
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "meshspan-load-export");
    thread.setDaemon(true);
    return thread;
  }

  private void play(SyntheticMesh mesh, long start) {
    long end = start + plan.runTime().toNanos();
    double nanosPerSpan = 1e9 / plan.rate();
    long due = start;
    for (long now = start;
        now < end && !stopped && mesh.spans() < plan.maxSpans();
        now = System.nanoTime()) {
      if (due > now) {
        LockSupport.parkNanos(Math.min(due - now, PAUSE_NANOS));
        continue;
      }
      int spans = mesh.play(epochNanos() - START_OFFSET_NANOS);
      spanTimes.record((System.nanoTime() - now) / Math.max(1, spans), spans);
      // Catches up after a stall, but not in one long burst.
      due = Math.max(due + (long) (spans * nanosPerSpan), now - MAX_CATCH_UP_NANOS);
    }
  }

  private static long epochNanos() {
    Instant now = Instant.now();
    return TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
  }

  private static Duration cpu() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  void stop() {
    stopped = true;
  }
}
