package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.backend.alerting.Alerting;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.alerting.DeliveryCounts;
import io.meshspan.diagnosis.BaselinesFile;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.silence.Silences;
import io.meshspan.store.node.MeshId;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One term of a backend as the speaker: it publishes its findings, and sends the alerts. Alerts are
 * only about findings that are published, so a successor knows every finding that has fired.
 */
final class Speaker {
  private static final Duration INTERVAL = Duration.ofMillis(200);

  /** It publishes for this long after it was confirmed; a successor waits longer. */
  private static final long LEASE = Members.TIMEOUT - 2 * SECOND;

  /** For the numbers in sentences, and for the names of nodes. */
  private static final long REFRESH = 2 * SECOND;

  /** Writing takes longer the more there are, and so happens less often. */
  private static final long PAUSE_FOR_EACH_ITEM = 2 * MILLI;

  private final Context context;
  private final Evaluator evaluator;
  private final TermDocuments documents;
  private final BufferedState alertState;
  private final Alerting alerting;
  private final Loop loop = new Loop("meshspan-speaker", this::tick);
  private volatile PublishedFindings published;

  // By System.nanoTime, like the times below.
  private volatile long confirmedAt;

  // Used by one thread at a time.
  private long publishedChanges = -1;
  private long publishedAt;
  private long namesDueAt;
  private long baselinesDueAt;
  private Map<MeshId, SortedSet<String>> names = Map.of();

  /**
   * What all terms of a backend share.
   *
   * @param onPublished takes the findings once the store has them
   */
  record Context(
      Documents documents,
      Silences silences,
      SharedProcesses processes,
      Consumer<PublishedFindings> onPublished,
      Clock clock) {}

  /**
   * Reads what the last speaker has left, and continues its findings.
   *
   * @param evaluatedAt the rules' time in the last speaker's last heartbeat
   */
  Speaker(Context context, Evaluator evaluator, long term, long evaluatedAt) {
    this.context = context;
    this.evaluator = evaluator;
    this.documents = new TermDocuments(context.documents(), term);
    this.confirmedAt = System.nanoTime();
    this.publishedAt = confirmedAt - MINUTE;
    this.namesDueAt = confirmedAt;
    this.baselinesDueAt = confirmedAt + MINUTE;
    // Alerts first: the findings that are read after them have all that have fired.
    this.alertState =
        new BufferedState(
            TermDocuments.ALERTS,
            context.documents().read(TermDocuments.ALERTS, Function.identity()),
            text -> documents.write(TermDocuments.ALERTS, text));
    this.published =
        context
            .documents()
            .read(TermDocuments.FINDINGS, PublishedFindings::read)
            .orElse(PublishedFindings.NONE)
            .confirmedAt(evaluatedAt);
    evaluator.adopt(published);
    this.alerting =
        new Alerting(
            () -> published.findings(),
            context.silences(),
            FindingKinds.ofBuild(),
            context.clock());
  }

  void start(AlertingConfig alerts, URI page) {
    context.processes().rewriteSoon();
    alerting.start(alerts, page, alertState);
    loop.start();
  }

  /**
   * Notes that no other backend speaks.
   *
   * @param nanoTime before the heartbeat that keeps the others from it
   */
  void confirm(long nanoTime) {
    confirmedAt = nanoTime;
  }

  private boolean hasLease() {
    return System.nanoTime() - confirmedAt < LEASE;
  }

  private Duration tick() {
    if (hasLease()) {
      long now = System.nanoTime();
      publishIfDue(now);
      alertState.flush();
      if (now - namesDueAt >= 0) {
        publishNames(now);
        context.processes().publish(documents);
      }
      if (now - baselinesDueAt >= 0) {
        publishBaselines(now);
      }
    }
    return INTERVAL;
  }

  private void publishIfDue(long now) {
    Evaluator.Snapshot snapshot = evaluator.snapshot();
    long waited = now - publishedAt;
    long pause = snapshot.findings().findings().size() * PAUSE_FOR_EACH_ITEM;
    if (snapshot.changes() != publishedChanges) {
      if (waited >= pause) {
        publish(snapshot);
      }
    } else if (waited >= REFRESH + 5 * pause
        && !snapshot.findings().findings().equals(published.findings())) {
      publish(snapshot);
    } else {
      published = published.confirmedAt(snapshot.findings().evaluatedAt());
    }
  }

  private void publish(Evaluator.Snapshot snapshot) {
    documents.write(TermDocuments.FINDINGS, snapshot.findings().toJson());
    // The process may have stood still since the check.
    if (hasLease() && !loop.isClosed()) {
      accept(snapshot);
    }
  }

  private void accept(Evaluator.Snapshot snapshot) {
    publishedAt = System.nanoTime();
    publishedChanges = snapshot.changes();
    published = snapshot.findings();
    context.onPublished().accept(published);
  }

  private void publishNames(long now) {
    Map<MeshId, SortedSet<String>> latest = evaluator.nodeNames();
    if (!latest.equals(names)) {
      documents.write(TermDocuments.NODES, SharedNodes.namesToJson(latest));
      names = latest;
    }
    int count = latest.values().stream().mapToInt(Set::size).sum();
    namesDueAt = now + REFRESH + count * PAUSE_FOR_EACH_ITEM;
  }

  /** The rules wait while their baselines are serialized, but not for the store. */
  private void publishBaselines(long now) {
    List<String> texts = new ArrayList<>();
    BufferedState state = new BufferedState(TermDocuments.BASELINES, Optional.empty(), texts::add);
    baselinesDueAt = now + evaluator.writeBaselines(new BaselinesFile(state));
    texts.forEach(text -> documents.write(TermDocuments.BASELINES, text));
  }

  /** The rules' time up to which the published findings hold. */
  long evaluatedAt() {
    return published.evaluatedAt();
  }

  List<DeliveryCounts> deliveries() {
    return alerting.deliveries();
  }

  /** Ends the term of a speaker that has been replaced, or cannot reach the store. */
  void abandon() {
    loop.stop();
    alerting.abandon();
  }

  /** Ends the term, and leaves the latest state to a successor. */
  void handOver() {
    loop.close();
    try {
      Evaluator.Snapshot snapshot = evaluator.snapshot();
      documents.write(TermDocuments.FINDINGS, snapshot.findings().toJson());
      if (hasLease()) {
        accept(snapshot);
        alerting.close();
        publishBaselines(System.nanoTime());
      }
    } finally {
      abandon();
    }
  }
}
