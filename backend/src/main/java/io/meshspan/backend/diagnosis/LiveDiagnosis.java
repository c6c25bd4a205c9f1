package io.meshspan.backend.diagnosis;

import io.meshspan.backend.diagnosis.finding.Finding;
import io.meshspan.backend.diagnosis.finding.FindingKinds;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.rules.Rules;
import io.meshspan.backend.query.names.ConventionRegistry;
import io.meshspan.store.Span;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The diagnosis of a running backend. Thread-safe; its failures never reach a sender of spans. */
public final class LiveDiagnosis implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LiveDiagnosis.class);

  /** While findings are open, so that a restart knows how long they have lasted. */
  private static final long SAVE_EVERY = Duration.ofSeconds(30).toNanos();

  private final Clock clock;
  private final FindingLog log;
  private final Rules rules;
  private final Optional<FindingsFile> file;
  private final Optional<Webhook> webhook;
  private final List<Consumer<List<Finding>>> listeners = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          task -> {
            Thread thread = new Thread(task, "meshspan-diagnosis");
            thread.setDaemon(true);
            return thread;
          });
  private long failures;
  private long savedAt;

  /**
   * What the diagnosis did not look at.
   *
   * @param spans of nodes beyond the limit
   * @param reports beyond the limit of open findings
   * @param failures errors of the diagnosis itself
   */
  public record Skipped(long spans, long reports, long failures) {}

  private LiveDiagnosis(Clock clock, Optional<Path> path, Optional<URI> url) {
    FindingKinds kinds = FindingKinds.of(ConventionRegistry.read());
    this.clock = clock;
    this.log = new FindingLog(kinds);
    this.rules = new Rules(kinds, log);
    this.file = path.map(FindingsFile::new);
    file.map(FindingsFile::read)
        .ifPresent(stored -> log.restore(stored.findings(), stored.savedAt(), now()));
    rules.restore(log.open(), now());
    this.webhook = url.map(to -> new Webhook(to, kinds, log.findings()));
  }

  /**
   * Starts the diagnosis.
   *
   * @param file keeps findings across restarts
   * @param webhook receives incidents
   */
  public static LiveDiagnosis start(Clock clock, Optional<Path> file, Optional<URI> webhook) {
    LiveDiagnosis diagnosis = new LiveDiagnosis(clock, file, webhook);
    long millis = Rules.INTERVAL.toMillis();
    var unused =
        diagnosis.timer.scheduleWithFixedDelay(
            diagnosis::evaluate, millis, millis, TimeUnit.MILLISECONDS);
    return diagnosis;
  }

  private long now() {
    return TimeUnit.MILLISECONDS.toNanos(clock.millis());
  }

  /** Takes spans that were stored. */
  public synchronized void observe(List<Span> batch) {
    try {
      rules.observe(batch, now());
    } catch (RuntimeException e) {
      failed(e);
    }
  }

  private void evaluate() {
    try {
      List<Finding> changed;
      boolean isDue;
      synchronized (this) {
        rules.evaluate(now());
        changed = log.settle(now());
        isDue = now() - savedAt > SAVE_EVERY && log.open().findAny().isPresent();
      }
      if (isDue || !changed.isEmpty()) {
        savedAt = now();
        file.ifPresent(to -> to.write(findings(), savedAt));
        webhook.ifPresent(to -> to.update(changed, findings()));
        listeners.forEach(listener -> listener.accept(changed));
      }
    } catch (RuntimeException e) {
      failed(e);
    }
  }

  private synchronized void failed(RuntimeException e) {
    if (failures++ == 0) {
      LOG.warn(
          "The diagnosis failed, so findings may be missing; further failures are only counted", e);
    }
  }

  /** The latest findings, oldest first. */
  public synchronized List<Finding> findings() {
    return log.findings();
  }

  /** The number of nodes that are watched. */
  public synchronized int nodes() {
    return rules.nodes();
  }

  /** Whether the mesh is starting, so that the absence of findings says little. */
  public synchronized boolean isForming() {
    return rules.isForming(now());
  }

  public synchronized Skipped skipped() {
    return new Skipped(rules.ignoredSpans(), log.dropped(), failures);
  }

  /** Adds a listener for findings that begin, change or end. It must not block. */
  public void addListener(Consumer<List<Finding>> listener) {
    listeners.add(listener);
  }

  @Override
  public void close() {
    timer.shutdown();
    try {
      // A write must not outlast the lock of the data directory.
      var unused = timer.awaitTermination(3, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!findings().isEmpty()) {
      file.ifPresent(to -> to.write(findings(), now()));
    }
    webhook.ifPresent(Webhook::close);
  }
}
