package io.meshspan.diagnosis.detect.replication;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.detect.replication.WatcherStatuses.Status;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Sources;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.SustainedFindings;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Finds {@code lost-cluster}. */
public final class WatcherRule implements Rule {
  /** Leaves a watcher time to restart. */
  private static final long SILENCE = 2 * Times.MINUTE;

  private final Nodes nodes;
  private final Reporter reporter;
  private final SustainedFindings lost;
  private final WatcherStatuses statuses;

  public WatcherRule(Nodes nodes, Reporter reporter, Runnable onDropped) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.lost = new SustainedFindings(reporter);
    this.statuses = new WatcherStatuses(onDropped);
  }

  public WatcherStatuses statuses() {
    return statuses;
  }

  /** Stops waiting for the watchers that are chosen by mesh and service, and drops their nodes. */
  public void forget(BiPredicate<MeshId, String> isChosen) {
    Predicate<Status> isOver = each -> isChosen.test(each.mesh(), each.service());
    List<MeshId> forgotten = statuses.all().filter(isOver).map(Status::mesh).toList();
    statuses.removeIf(isOver);
    nodes.forgetWatched(node -> forgotten.contains(node.mesh()));
  }

  /** Adds the watchers, which see all of a cluster except its JVMs, to the sources of findings. */
  public Sources withWatchers(Sources agents) {
    return (report, now) -> {
      Optional<Status> status = statuses.of(report.mesh()).filter(each -> !each.hasStopped());
      if (status.isEmpty()
          || report.evidence().stream().anyMatch(it -> Nodes.RUNTIME_SPANS.contains(it.name()))) {
        return agents.of(report, now);
      }
      if (status.get().isReading(now)) {
        return Optional.of(Sources.Source.PRESENT);
      }
      long readAt = status.get().readAt();
      return agents
          .of(report, now)
          .filter(each -> each.lastSeenAt() > readAt)
          .or(() -> Optional.of(new Sources.Source(readAt, isUnread(status.get(), now))));
    };
  }

  private static boolean isUnread(Status status, long now) {
    return now - status.readAt() > Math.max(2 * WatcherStatuses.RECENT, 4 * status.period());
  }

  @Override
  public void evaluate(long now) {
    statuses.removeIf(each -> hasExpired(each, now));
    statuses.all().filter(it -> !it.isReading(now)).forEach(it -> onUnread(it, now));
    lost.forgetUnseen();
    reporter.verify(
        KindNames.LOST_CLUSTER,
        open -> statuses.of(open.mesh()).map(it -> healthOf(it, now)).orElse(Health.GONE),
        now);
    nodes.forgetWatched(node -> isGone(node, statuses.of(node.mesh()), now));
  }

  private static Health healthOf(Status status, long now) {
    if (status.hasStopped()) {
      return Health.UNKNOWN;
    }
    return status.isReading(now) ? Health.recovered(status.at()) : Health.FAULTY;
  }

  /** Only agents can take the place of a watcher that has announced no stop. */
  private boolean hasExpired(Status status, long now) {
    return status.hasStopped()
        ? now - status.at() > SILENCE
        : now - status.at() > Times.HOUR && hasAgents(status, now);
  }

  private static boolean isGone(Node node, Optional<Status> status, long now) {
    long dueAt = node.activity().lastSeenAt() + SILENCE;
    return status.map(each -> each.isReading(now) && each.at() > dueAt).orElse(now > dueAt);
  }

  private boolean hasAgents(Status status, long now) {
    return nodes.all().stream()
        .filter(node -> now - node.activity().lastSeenAt() < WatcherStatuses.RECENT)
        .filter(node -> node.mesh().equals(status.mesh()))
        .anyMatch(node -> node.service().name().equals(status.service()));
  }

  private static FindingKey keyOf(MeshId mesh) {
    return FindingKey.of(mesh, KindNames.LOST_CLUSTER, Subject.Whole.MESH);
  }

  private void onUnread(Status status, long now) {
    boolean hasAgents = hasAgents(status, now);
    FindingKey key = keyOf(status.mesh());
    if (hasAgents && reporter.isOpen(key)) { // old readings must not outvote the agents
      nodes.forgetWatched(node -> node.mesh().equals(status.mesh()));
    }
    boolean isSilent = status.isOlderThan(SILENCE, now);
    if (isSilent || status.is(EnumValues.MESH_WATCHER_STATE_DISCONNECTED)) {
      String error = CodeNames.line(status.text(AttributeNames.MESH_WATCHER_ERROR), 300);
      var sentence = (isSilent ? Sentence.WATCHER_SILENT : Sentence.WATCHER_FAILS).with(error);
      Confidence confidence = hasAgents ? Confidence.POSSIBLE : Confidence.LIKELY;
      lost.accept(
          new Detection(key, confidence, status.at(), now, sentence, status.evidence()), 0, now);
    }
  }
}
