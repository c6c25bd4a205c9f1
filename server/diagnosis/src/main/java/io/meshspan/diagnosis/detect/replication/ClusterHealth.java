package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.model.replication.PartitionFault.OFFLINE;
import static io.meshspan.model.replication.PartitionFault.UNDER_REPLICATED;

import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.replication.ClusterSnapshot;
import io.meshspan.model.replication.PartitionFault;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Verifies the findings about one cluster's brokers and partitions. */
final class ClusterHealth {
  private final Brokers brokers;
  private final ClusterSnapshot<ReceivedStatus> cluster;

  /** The statuses whose copy of the metadata is up to date. */
  private final ClusterSnapshot<ReceivedStatus> informed;

  private final long observedAt;

  ClusterHealth(Brokers brokers, Set<Node> withoutLeader, long now) {
    this.brokers = brokers;
    cluster = brokers.current(now);
    informed =
        cluster.filter(
            it ->
                (it.node().isWatched() || it.node().isPastStartup(now))
                    && !withoutLeader.contains(it.node()));
    observedAt = informed.statuses().stream().mapToLong(it -> it.source().at()).max().orElse(NEVER);
  }

  Health ofOffline() {
    return informed.partitions(OFFLINE) > 0 ? Health.FAULTY : Health.recovered(observedAt);
  }

  /** A report of the broker's return ends the finding, unless the backend has missed it. */
  Health ofFenced(FindingReport open) {
    String broker = open.subjects().get(0).text();
    if (brokers.node(broker).filter(it -> it.state() == NodeState.DOWN).isPresent()) {
      return Health.FAULTY;
    } else if (brokers.fenced().containsKey(broker)) {
      return Health.UNKNOWN;
    }
    boolean sendsNothing = brokers.unseen(broker).equals(Health.GONE);
    boolean isWhole =
        informed.partitions(OFFLINE) == 0
            && !lacks(UNDER_REPLICATED, (leader, it) -> it.equals(broker));
    return statusOf(broker)
        .filter(Brokers::isActive)
        .map(it -> it.node().isWatched() ? Health.recovered(it.at()) : Health.healthy(it.at()))
        .orElse(sendsNothing && isWhole ? Health.healthy(observedAt) : Health.UNKNOWN);
  }

  /** The leaders that have reported a lag must show its end, or their successors. */
  Health ofLag(FindingReport open, PartitionFault... faults) {
    String broker = open.subjects().get(0).text();
    BiPredicate<String, String> isOwn =
        (leader, follower) ->
            follower.equals(broker)
                || (open.criteria().contains(Criterion.of(leader, follower))
                    && !brokers.isOutOfService(follower));
    if (Stream.of(faults).anyMatch(fault -> lacks(fault, isOwn))) {
      return Health.FAULTY;
    } else if (List.of(faults).contains(PartitionFault.STALLED)
        && leadersOf(open).anyMatch(this::hasLostAgent)) {
      return Health.UNKNOWN; // a watcher sees no stalls
    }
    return Health.ofAll(leadersOf(open).map(this::ofLeader));
  }

  /** Leaders report each removal, so it is enough that they are heard. */
  Health ofFlaps(FindingReport open) {
    Health leaders = Health.ofAll(leadersOf(open).map(this::ofLeader));
    return leaders.answer() == Health.Answer.RECOVERED
        ? Health.healthy(leaders.observedAt())
        : leaders;
  }

  private static Stream<String> leadersOf(FindingReport open) {
    return Stream.concat(
            open.criteria().stream().map(Criterion::node),
            open.evidence().stream().map(SpanRef::node))
        .filter(it -> !it.isEmpty())
        .distinct();
  }

  private Health ofLeader(String leader) {
    if (brokers.isOutOfService(leader)) {
      return informed.partitions(OFFLINE) == 0 ? Health.healthy(observedAt) : Health.UNKNOWN;
    }
    return statusOf(leader)
        .map(it -> Health.recovered(it.at()))
        .orElseGet(() -> brokers.unseen(leader));
  }

  private boolean hasLostAgent(String broker) {
    return brokers.node(broker).isPresent()
        && statusOf(broker).filter(it -> it.node().isWatched()).isPresent();
  }

  private boolean lacks(PartitionFault fault, BiPredicate<String, String> byLeaderAndFollower) {
    return cluster.reporting(fault).stream()
        .anyMatch(
            it ->
                it.followers(fault).stream()
                    .anyMatch(follower -> byLeaderAndFollower.test(it.broker(), follower)));
  }

  private Optional<ReceivedSpan> statusOf(String broker) {
    return informed.statuses().stream()
        .filter(it -> it.broker().equals(broker))
        .map(ReceivedStatus::source)
        .max(Comparator.comparingLong(ReceivedSpan::at));
  }
}
