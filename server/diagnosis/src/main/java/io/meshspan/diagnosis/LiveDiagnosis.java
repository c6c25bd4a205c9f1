package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the diagnosis in a backend. It has its own thread, so that a slow rule never delays
 * ingestion. Thread-safe.
 */
public final class LiveDiagnosis implements FindingSource, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LiveDiagnosis.class);

  /** The save interval while findings are open. After a restart it tells how long they lasted. */
  private static final long SAVE_EVERY = 30 * SECOND;

  /**
   * The minimum time between saves, per finding, because the cost of a save grows with their
   * number.
   */
  private static final long PAUSE_FOR_EACH_FINDING = 30 * MILLI;

  /** Often enough that the queue stays short. */
  private static final int DRAINS_PER_EVALUATION = 5;

  private final Clock clock;
  private final Optional<FindingsFile> file;
  private final Optional<BaselinesFile> baselines;
  private final SpanQueue queue = new SpanQueue();
  private final List<Consumer<List<Finding>>> listeners = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          task -> {
            Thread daemon = new Thread(task, "meshspan-diagnosis");
            daemon.setDaemon(true);
            return daemon;
          });
  private volatile List<Finding> findings;
  private volatile Coverage coverage;

  // Confined to the diagnosis thread.
  private final Diagnosis diagnosis;
  private long drains;
  private long savedAt;
  private long baselinesSavedAt;
  private long coveredAt;
  private boolean isSaved = true;
  private boolean hasFailed;

  private LiveDiagnosis(Clock clock, Optional<Path> directory, DiagnosisSettings settings) {
    this.clock = clock;
    this.diagnosis = new Diagnosis(FindingKinds.ofBuild(), settings);
    this.file = directory.map(each -> new FindingsFile(each.resolve("findings.json")));
    this.baselines = directory.map(each -> new BaselinesFile(each.resolve("baselines.json")));
    baselines.ifPresent(each -> each.readInto(diagnosis, now()));
    this.baselinesSavedAt = now();
    file.flatMap(FindingsFile::read)
        .ifPresent(stored -> diagnosis.restore(stored.findings(), stored.savedAt(), now()));
    this.findings = diagnosis.findings();
    this.coverage = diagnosis.coverage(now());
  }

  /**
   * Starts the diagnosis.
   *
   * @param directory keeps findings and baselines across restarts
   */
  public static LiveDiagnosis start(
      Clock clock, Optional<Path> directory, DiagnosisSettings settings) {
    LiveDiagnosis live = new LiveDiagnosis(clock, directory, settings);
    long millis = Diagnosis.INTERVAL.toMillis() / DRAINS_PER_EVALUATION;
    var unused =
        live.thread.scheduleWithFixedDelay(live::step, millis, millis, TimeUnit.MILLISECONDS);
    return live;
  }

  private long now() {
    return TimeUnit.MILLISECONDS.toNanos(clock.millis());
  }

  /**
   * Queues spans that were stored. Never blocks. The caller must not change the list afterwards.
   */
  public void observe(List<Span> batch) {
    if (!batch.isEmpty()) {
      queue.offer(batch, now());
    }
  }

  private void step() {
    guarded(() -> queue.drainTo(diagnosis, now()));
    if (++drains % DRAINS_PER_EVALUATION == 0) {
      guarded(this::evaluate);
    }
  }

  /**
   * Catches failures, because a scheduled task that throws never runs again. That includes
   * {@code OutOfMemoryError}: a large query may exhaust the heap briefly.
   */
  private void guarded(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | OutOfMemoryError e) {
      if (!hasFailed) {
        LOG.warn("The diagnosis failed, so findings or alerts may be missing; it goes on", e);
      }
      hasFailed = true;
    }
  }

  private void evaluate() {
    long now = now();
    List<Finding> changed = diagnosis.evaluate(now);
    findings = diagnosis.findings();
    if (Math.abs(now - coveredAt) >= coverage.refreshNanos()) {
      coveredAt = now;
      coverage = diagnosis.coverage(now);
    }
    isSaved &= changed.isEmpty();
    long unsavedFor = Math.abs(now - savedAt);
    if (isSaved
        ? unsavedFor > SAVE_EVERY && findings.stream().anyMatch(Finding::isOpen)
        : unsavedFor >= findings.size() * PAUSE_FOR_EACH_FINDING) {
      savedAt = now;
      isSaved = true;
      file.ifPresent(to -> to.write(findings, now));
    }
    if (!changed.isEmpty()) {
      listeners.forEach(listener -> guarded(() -> listener.accept(changed)));
    }
    if (Math.abs(now - baselinesSavedAt) > BaselinesFile.intervalNanos(diagnosis)) {
      baselinesSavedAt = now;
      saveBaselines();
    }
  }

  private void saveBaselines() {
    baselines.ifPresent(to -> to.write(diagnosis));
  }

  @Override
  public List<Finding> findings() {
    return findings;
  }

  @Override
  public Coverage coverage() {
    return coverage;
  }

  @Override
  public boolean forget(MeshId mesh, String node) {
    return CompletableFuture.supplyAsync(
            () -> {
              boolean isKnown = diagnosis.forget(mesh, node);
              coveredAt = NEVER;
              evaluate();
              return isKnown;
            },
            thread)
        .join();
  }

  @Override
  public boolean knows(MeshId mesh, String node) {
    return CompletableFuture.supplyAsync(() -> diagnosis.knows(mesh, node), thread).join();
  }

  @Override
  public boolean isSpeaker() {
    return true;
  }

  @Override
  public void addListener(Consumer<List<Finding>> listener) {
    listeners.add(listener);
  }

  @Override
  public void close() {
    if (!thread.isShutdown()) {
      thread.execute(() -> guarded(this::saveBaselines));
    }
    thread.shutdown();
    try {
      // A write must finish before the data directory is unlocked.
      var unused = thread.awaitTermination(3, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!findings.isEmpty() || !isSaved) {
      file.ifPresent(to -> to.write(findings, now()));
    }
  }
}
