package io.meshspan.watcher.kafka;

import io.meshspan.api.replication.BrokerState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Reports the spans of the family {@code replication}. */
final class Replication {
  private final Membership membership;
  private final Followers followers;
  private final ToLongFunction<String> minInSync;
  private ClusterMetadata previous;

  /** Takes a topic's least number of in-sync replicas, which is 0 if it is unknown. */
  Replication(ToLongFunction<String> minInSync, Duration restartTime) {
    this.membership = new Membership(restartTime);
    this.followers = new Followers(membership);
    this.minInSync = minInSync;
  }

  void report(ClusterMetadata cluster, BrokerSpans spans) {
    previous = previous == null ? cluster : previous;
    var byLeader = Partition.byLeader(cluster.partitions().values().stream());
    Map<Integer, Integer> following = new HashMap<>();
    cluster
        .partitions()
        .values()
        .forEach(
            each ->
                each.replicas().stream()
                    .filter(id -> id != each.leader())
                    .forEach(id -> following.merge(id, 1, Integer::sum)));
    for (int id : cluster.addresses().keySet()) {
      List<Partition> led = byLeader.getOrDefault(id, List.of());
      reportStatus(
          id, led, following.getOrDefault(id, 0), byLeader.getOrDefault(-1, List.of()), spans);
      reportNewLeadership(id, led, spans);
    }
    membership.report(cluster, spans);
    followers.report(previous, cluster, spans);
    previous = cluster;
  }

  private void reportStatus(
      int broker, List<Partition> led, int following, List<Partition> offline, BrokerSpans spans) {
    List<Partition> lacking = led.stream().filter(each -> !each.outOfSync().isEmpty()).toList();
    var span =
        spans
            .replication()
            .status(led.size(), following)
            .brokerState(BrokerState.ACTIVE)
            .underReplicated(lacking.size())
            .offline(offline.size())
            .belowMinimum(
                lacking.stream()
                    .filter(
                        each -> each.inSync().size() < minInSync.applyAsLong(each.name().topic()))
                    .count());
    if (!lacking.isEmpty()) {
      span.underReplicatedNames(Partition.firstNames(lacking))
          .outOfSyncBrokers(
              lacking.stream()
                  .flatMap(each -> each.outOfSync().stream())
                  .distinct()
                  .sorted()
                  .map(BrokerSpans::nameOf)
                  .toList());
    }
    spans.end(broker, offline.isEmpty() ? span : span.offlineNames(Partition.firstNames(offline)));
  }

  private void reportNewLeadership(int broker, List<Partition> led, BrokerSpans spans) {
    Partition.byLeader(
            led.stream()
                .map(each -> previous.partitions().getOrDefault(each.name(), each))
                .filter(old -> old.leader() != broker))
        .forEach(
            (former, taken) -> {
              var span =
                  spans
                      .replication()
                      .leaderChange(BrokerSpans.nameOf(broker), taken.size())
                      .partitionNames(Partition.firstNames(taken));
              spans.end(
                  broker, former < 0 ? span : span.previousLeaderId(BrokerSpans.nameOf(former)));
            });
  }
}
