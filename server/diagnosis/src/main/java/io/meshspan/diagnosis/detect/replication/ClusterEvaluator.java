package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.replication.PartitionFault.BELOW_MINIMUM;
import static io.meshspan.model.replication.PartitionFault.OFFLINE;
import static io.meshspan.model.replication.PartitionFault.STALLED;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.report.SustainedFindings;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.replication.ClusterSnapshot;
import io.meshspan.model.replication.ClusterSnapshot.Blame;
import io.meshspan.model.replication.PartitionFault;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds {@code fenced-broker}, {@code stalled-partitions} and {@code offline-partitions} in one
 * cluster.
 */
final class ClusterEvaluator {
  /** Long enough for a crash, a freeze or a cut link to be found first. */
  private static final long MIN_STALL = 5 * SECOND;

  /** Partitions that go offline later than this after a fencing have another cause. */
  private static final long FENCING_EFFECTS = 60 * SECOND;

  final Brokers brokers;
  final InSyncSets inSync;
  private final Reporter reporter;
  private final SustainedFindings fenced;
  private final SustainedFindings stalled;
  private final SustainedFindings offline;

  ClusterEvaluator(Brokers brokers, Reporter reporter) {
    this.brokers = brokers;
    this.reporter = reporter;
    this.inSync = new InSyncSets(brokers, reporter);

    this.fenced = new SustainedFindings(reporter);
    this.stalled = new SustainedFindings(reporter);
    this.offline = new SustainedFindings(reporter);
  }

  /** Returns false once the cluster is gone. */
  boolean evaluate(Set<Node> withoutLeader, long now) {
    boolean exists = brokers.update(now);
    ClusterSnapshot<ReceivedStatus> cluster = brokers.snapshot(now);
    brokers.fenced().forEach((name, fencing) -> findFenced(name, fencing.first(), cluster, now));
    findStalled(cluster, now);
    findOffline(cluster.filter(each -> !withoutLeader.contains(each.node())), now);
    inSync.evaluate(cluster, now);
    Stream.of(fenced, stalled, offline).forEach(SustainedFindings::forgetUnseen);
    return exists;
  }

  private void findFenced(
      String name, ReceivedSpan first, ClusterSnapshot<ReceivedStatus> cluster, long now) {
    FindingKey key = brokers.findingKey(KindNames.FENCED_BROKER, name);
    boolean isPlanned =
        fenced.isOpen(key)
            ? brokers.hasLeft(name)
            : brokers.isRestarting(name, now) || brokers.isStarting(name, now);
    if (isPlanned) {
      return;
    }
    boolean isNew = now - first.at() < FENCING_EFFECTS;
    boolean isMissing = Brokers.isIn(EnumValues.REPLICATION_BROKER_STATE_MISSING, first);
    Sentence sentence = isMissing ? Sentence.BROKER_MISSING : Sentence.FENCED;
    Confidence confidence;
    if (isMissing || brokers.node(name).isPresent()) {
      confidence = Confidence.CERTAIN;
    } else if (mayBeNeeded(name, isNew, cluster)) {
      confidence = Confidence.LIKELY; // without the agent, it cannot announce a planned stop
    } else {
      confidence = reporter.find(key).map(FindingReport::confidence).orElse(Confidence.POSSIBLE);
    }
    if (isNew || confidence != Confidence.POSSIBLE) {
      fenced.accept(
          new Detection(
              key,
              confidence,
              first.end(),
              first.end() + now - first.at(),
              sentence.with(name, brokers.words().controller()),
              List.of(first.ref())),
          0,
          now);
    }
  }

  /** A broker that was drained and stopped stays fenced, but no partition lacks it. */
  private static boolean mayBeNeeded(
      String name, boolean isNew, ClusterSnapshot<ReceivedStatus> cluster) {
    return cluster.statuses().isEmpty()
        || (isNew && cluster.partitions(OFFLINE) > 0)
        || cluster.statuses().stream().anyMatch(each -> each.outOfSync().contains(name));
  }

  private void findStalled(ClusterSnapshot<ReceivedStatus> cluster, long now) {
    Predicate<String> isSuspect =
        name ->
            inSync.isSuspect(name, now)
                || stalled.isOpen(brokers.findingKey(KindNames.STALLED_PARTITIONS, name));
    // After a pause, the wait time includes the leader's own pause.
    Predicate<ReceivedStatus> hasWaited =
        each ->
            Math.min(each.stalledNanos(), each.source().at() - each.node().steadyAt()) >= MIN_STALL;
    for (Blame<ReceivedStatus> blame : cluster.filter(hasWaited).blame(STALLED, isSuspect)) {
      long waited =
          blame.leaders().stream().mapToLong(ReceivedStatus::stalledNanos).max().orElseThrow();
      Statement statement =
          (blame.isLeader() ? Sentence.STALLED_AT_LEADER : Sentence.STALLED_BY_FOLLOWER)
              .with(
                  blame.broker(),
                  ReceivedStatus.describe(blame.leaders(), STALLED),
                  Duration.ofNanos(waited),
                  blame.followers());
      acceptStall(blame, STALLED, waited, statement, now);
    }
    for (Blame<ReceivedStatus> blame :
        cluster.filter(each -> each.node().isPastStartup(now)).blame(BELOW_MINIMUM, isSuspect)) {
      Statement statement =
          Sentence.BELOW_MINIMUM.with(
              ReceivedStatus.describe(blame.leaders(), BELOW_MINIMUM),
              blame.followers(),
              brokers.words().replicatedWrites());
      acceptStall(blame, BELOW_MINIMUM, 0, statement, now);
    }
  }

  private void acceptStall(
      Blame<ReceivedStatus> blame,
      PartitionFault fault,
      long waited,
      Statement statement,
      long now) {
    long end = ReceivedStatus.latestEnd(blame.leaders());
    stalled.accept(
        new Detection(
            brokers.findingKey(KindNames.STALLED_PARTITIONS, blame.broker()),
            Confidence.CERTAIN,
            end - waited,
            end,
            statement,
            ReceivedStatus.evidence(blame.leaders()),
            ReceivedStatus.criteria(blame)),
        ReceivedStatus.sum(blame.leaders(), fault),
        now);
  }

  private void findOffline(ClusterSnapshot<ReceivedStatus> cluster, long now) {
    List<ReceivedStatus> statuses =
        cluster.filter(each -> each.node().isPastStartup(now)).reporting(OFFLINE);
    if (!statuses.isEmpty()) {
      long end = ReceivedStatus.latestEnd(statuses);
      Statement statement =
          Sentence.OFFLINE.with(ReceivedStatus.describe(statuses, OFFLINE), brokers.words().node());
      offline.accept(
          new Detection(
              brokers.findingKey(KindNames.OFFLINE_PARTITIONS),
              Confidence.CERTAIN,
              end,
              end,
              statement,
              ReceivedStatus.evidence(statuses)),
          ReceivedStatus.sum(statuses, OFFLINE),
          now);
    }
  }
}
