package io.meshspan.diagnosis.servers;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.node.NodeState;
import io.meshspan.diagnosis.verdict.Reporter;
import io.meshspan.diagnosis.verdict.Sentence;
import io.meshspan.diagnosis.verdict.Statement;
import io.meshspan.diagnosis.verdict.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds {@code fenced-broker}, {@code stalled-partitions} and {@code offline-partitions} in one
 * cluster.
 */
final class KafkaCluster {
  private static final String STALLED = "replication.partitions.stalled";
  private static final String WAITED = "replication.stalled.time";
  private static final String BELOW_MINIMUM = "replication.partitions.below_minimum";
  private static final String OFFLINE = "replication.partitions.offline";

  /** Long enough for a crash, a freeze or a cut link to be found first. */
  private static final long MIN_STALL = 5 * SECOND;

  final Brokers brokers;
  final InSyncSets inSync;
  private final Quorums quorums;
  private final Episodes fenced;
  private final Episodes stalled;
  private final Episodes offline;

  KafkaCluster(Brokers brokers, Quorums quorums, Reporter reporter) {
    this.brokers = brokers;
    this.quorums = quorums;
    this.inSync = new InSyncSets(brokers, reporter);
    // A broker that leads nothing is fenced at once when it stops, before its announcement arrives.
    this.fenced = new Episodes(reporter, 2 * SECOND);
    this.stalled = new Episodes(reporter, 2 * SECOND);
    this.offline = new Episodes(reporter, MIN_STALL);
  }

  /** Returns false once the cluster is gone. */
  boolean evaluate(long now) {
    boolean exists = brokers.update(now);
    List<Latest> statuses = brokers.currentStatuses(now);
    findFenced(now);
    findStalled(statuses, now);
    findOffline(statuses, now);
    inSync.evaluate(statuses, now);
    Stream.of(fenced, stalled, offline).forEach(each -> each.endUnseen(now));
    return exists;
  }

  private void findFenced(long now) {
    brokers
        .fenced()
        .forEach(
            (name, fencing) -> {
              Topic topic = brokers.topic("fenced-broker", name);
              if (fenced.isOpen(topic)
                  ? brokers.node(name).filter(node -> node.state() == NodeState.LEFT).isEmpty()
                  : !brokers.isRestarting(name, now)) {
                // Without its agent, nobody knows whether it was stopped on purpose.
                Confidence confidence =
                    brokers.node(name).isPresent() ? Confidence.CERTAIN : Confidence.LIKELY;
                Latest first = fencing.first();
                long since = first.span().endEpochNanos();
                fenced.see(
                    new Verdict(
                        topic,
                        confidence,
                        since,
                        since + now - first.at(),
                        Sentence.FENCED.with(name),
                        List.of(first.ref())),
                    0,
                    now);
              }
            });
  }

  private void findStalled(List<Latest> statuses, long now) {
    Predicate<String> isSuspect =
        name ->
            inSync.isSuspect(name, now)
                || stalled.isOpen(brokers.topic("stalled-partitions", name));
    // A leader that wakes up has waited through its own pause.
    List<Latest> waiting =
        statuses.stream()
            .filter(
                each ->
                    Math.min(each.nanos(WAITED), each.at() - each.node().steadyAt()) >= MIN_STALL)
            .toList();
    for (Harm harm :
        Harm.byCause(waiting, each -> each.names("replication.stalled.brokers"), isSuspect)) {
      long waited =
          harm.leaders().stream().mapToLong(each -> each.nanos(WAITED)).max().orElseThrow();
      Statement statement =
          (harm.isOfLeader() ? Sentence.STALLED_AT_LEADER : Sentence.STALLED_BY_FOLLOWER)
              .with(
                  harm.cause(),
                  harm.partitions(STALLED, "replication.stalled.names"),
                  Duration.ofNanos(waited),
                  harm.followers());
      seeStall(harm, harm.lastSeen() - waited, statement, harm.count(STALLED), now);
    }
    List<Latest> refusing =
        statuses.stream()
            .filter(each -> each.count(BELOW_MINIMUM) > 0 && each.node().isSettled(now))
            .toList();
    for (Harm harm : Harm.byCause(refusing, each -> each.names(InSyncSets.LACKING), isSuspect)) {
      Statement statement =
          Sentence.BELOW_MINIMUM.with(
              Harm.partitions(harm.count(BELOW_MINIMUM), List.of()), harm.followers());
      seeStall(harm, harm.lastSeen(), statement, harm.count(BELOW_MINIMUM), now);
    }
  }

  private void seeStall(Harm harm, long since, Statement statement, long partitions, long now) {
    Topic topic = brokers.topic("stalled-partitions", harm.cause());
    stalled.see(
        new Verdict(topic, Confidence.CERTAIN, since, harm.lastSeen(), statement, harm.evidence()),
        partitions,
        now);
  }

  private void findOffline(List<Latest> statuses, long now) {
    statuses.stream()
        .filter(each -> each.node().isSettled(now) && !quorums.isCutOff(each.node()))
        .min(Comparator.comparingLong(each -> each.count(OFFLINE)))
        .filter(each -> each.count(OFFLINE) > 0)
        .ifPresent(
            status -> {
              long end = status.span().endEpochNanos();
              Statement statement =
                  Sentence.OFFLINE.with(
                      Harm.partitions(
                          status.count(OFFLINE), status.names("replication.offline.names")));
              offline.see(
                  new Verdict(
                      brokers.topic("offline-partitions"),
                      Confidence.CERTAIN,
                      end,
                      end,
                      statement,
                      List.of(status.ref())),
                  status.count(OFFLINE),
                  now);
            });
  }
}
