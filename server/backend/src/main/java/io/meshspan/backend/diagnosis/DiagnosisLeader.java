package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.backend.alerting.Alerting;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.alerting.DeliveryCounts;
import io.meshspan.backend.alerting.Explanations;
import io.meshspan.backend.task.RepeatingTask;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagnosis.state.StateStore;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.store.node.MeshId;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Publishes the findings of this backend's rules, saves their baselines, and sends the alerts. A
 * single backend is always the leader; backends that share a store elect one for each term.
 *
 * <p>Alerts are sent only for published findings, so a successor knows each finding that fired.
 */
final class DiagnosisLeader {
  private static final Duration INTERVAL = Duration.ofMillis(200);

  /** How often findings are published again if only the figures in their text changed. */
  static final long REFRESH = 2 * SECOND;

  /** Larger documents take longer to write, so they are written less often. */
  static final long DELAY_PER_ITEM = 2 * MILLI;

  /**
   * How often the senders are saved if none has changed. It bounds the error of their last times.
   */
  private static final long SENDERS_INTERVAL = 30 * SECOND;

  /**
   * A write takes longer with more senders, so it waits this many times the last one's duration.
   */
  private static final int SENDERS_WRITE_RATIO = 100;

  private final RuleEvaluator evaluator;
  private final Storage storage;
  private final Scheduler scheduler;
  private final Alerting alerting;
  private final RepeatingTask loop;
  private volatile PublishedFindings published;

  // Used by one thread at a time. Times are monotonic.
  private long publishedChanges = -1;
  private long publishedAt;
  private long baselinesDueAt;
  private long savedAcceptances;
  private long savedSenderChanges;
  private long sendersSavedAt;
  private long sendersDelay;

  /** Where a leader keeps its state: in files, or in the documents of a shared store. */
  interface Storage {
    /** Returns false if another backend may have become the leader. */
    default boolean hasLease() {
      return true;
    }

    void writeFindings(PublishedFindings findings);

    /** Called after {@link #writeFindings} if the lease still holds. */
    default void onPublished(PublishedFindings findings) {}

    /** Called on each tick, for writes that have their own schedule. */
    void writeDue();

    /** Returns the nanoseconds until the next write is due. */
    long writeBaselines();

    void writeSenders();

    Optional<StateStore> alertState();
  }

  /**
   * @param published the findings of the previous run or leader
   */
  DiagnosisLeader(
      RuleEvaluator evaluator,
      Storage storage,
      PublishedFindings published,
      Silences silences,
      SettingsSource settings,
      Scheduler scheduler) {
    this.evaluator = evaluator;
    this.storage = storage;
    this.scheduler = scheduler;
    this.loop = new RepeatingTask(scheduler.monitor("diagnosis-leader"), this::tick);
    this.published = published;
    this.publishedAt = scheduler.nanoTime() - MINUTE;
    this.sendersSavedAt = scheduler.nanoTime();
    this.baselinesDueAt = scheduler.nanoTime() + MINUTE;
    this.alerting =
        new Alerting(() -> this.published.findings(), silences, settings.kinds(), scheduler)
            .withSettings(settings);
  }

  void start(AlertingConfig alerts, URI page, Explanations explanations) {
    alerting.withExplanations(explanations).start(alerts, page, storage.alertState());
    scheduler.start(loop);
  }

  private Duration tick() {
    if (storage.hasLease()) {
      long now = scheduler.nanoTime();
      publishIfDue(now);
      storage.writeDue();
      saveSendersIfDue(now);
      long acceptances = evaluator.acceptances();
      if (now - baselinesDueAt >= 0 || acceptances != savedAcceptances) {
        baselinesDueAt = now + MINUTE; // in case the write throws
        baselinesDueAt = now + storage.writeBaselines();
        savedAcceptances = acceptances;
      }
    }
    return INTERVAL;
  }

  /** A shutdown must be saved soon, or a restart would take it for an outage. */
  private void saveSendersIfDue(long now) {
    long changes = evaluator.senderChanges();
    long delay = sendersDelay + (changes == savedSenderChanges ? SENDERS_INTERVAL : 0);
    if (changes > 0 && now - sendersSavedAt >= delay) {
      storage.writeSenders();
      savedSenderChanges = changes;
      sendersSavedAt = scheduler.nanoTime();
      sendersDelay = Math.min(SENDERS_INTERVAL, (sendersSavedAt - now) * SENDERS_WRITE_RATIO);
    }
  }

  private void publishIfDue(long now) {
    RuleEvaluator.Snapshot snapshot = evaluator.snapshot();
    long waited = now - publishedAt;
    long delay = snapshot.findings().findings().size() * DELAY_PER_ITEM;
    if (snapshot.changes() != publishedChanges) {
      if (waited >= delay) {
        publish(snapshot);
      }
    } else if (waited >= REFRESH + 5 * delay
        && !snapshot.findings().findings().equals(published.findings())) {
      publish(snapshot);
    } else {
      published = published.confirmedAt(snapshot.findings().evaluatedAt());
    }
  }

  private void publish(RuleEvaluator.Snapshot snapshot) {
    storage.writeFindings(snapshot.findings());
    // The process may have been paused since the last check.
    if (storage.hasLease() && !loop.isClosed()) {
      markPublished(snapshot);
    }
  }

  private void markPublished(RuleEvaluator.Snapshot snapshot) {
    publishedAt = scheduler.nanoTime();
    publishedChanges = snapshot.changes();
    published = snapshot.findings();
    storage.onPublished(published);
  }

  /** The evaluation time up to which the published findings are valid. */
  long evaluatedAt() {
    return published.evaluatedAt();
  }

  Map<MeshId, List<GroupLag>> consumerGroups() {
    return evaluator.consumerGroups();
  }

  List<DeliveryCounts> deliveries() {
    return alerting.deliveries();
  }

  /** Stops without writing: this leader has been replaced, or cannot reach the store. */
  void abandon() {
    loop.stop();
    alerting.abandon();
  }

  /** Stops, and saves the latest state for the next run or leader. */
  void handOver() {
    loop.close();
    try {
      RuleEvaluator.Snapshot snapshot = evaluator.snapshot();
      storage.writeFindings(snapshot.findings());
      if (storage.hasLease()) {
        markPublished(snapshot);
        alerting.close();
        if (evaluator.senderChanges() > 0) {
          storage.writeSenders();
        }
        var unused = storage.writeBaselines();
      }
    } finally {
      abandon();
    }
  }
}
