package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.api.replication.BrokerState;
import io.meshspan.api.replication.InSyncChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reports followers that leave and join in-sync sets. A broker that stops in order leaves them too,
 * so a removal waits until the follower's state is clear.
 */
final class Followers {
  private static final long CONFIRMATION = 14 * SECOND;

  private final Membership membership;
  private final Map<Integer, Long> removalDueAt = new HashMap<>();

  Followers(Membership membership) {
    this.membership = membership;
  }

  /** On the first poll, {@code previous} and {@code cluster} are equal. */
  void report(ClusterMetadata previous, ClusterMetadata cluster, BrokerSpans spans) {
    boolean isFirst = previous.at() == cluster.at();
    Map<Integer, List<Partition>> lacking = new TreeMap<>();
    Map<Integer, List<Partition>> rejoined = new TreeMap<>();
    for (Partition each : cluster.partitions().values()) {
      Partition old = previous.partitions().getOrDefault(each.name(), each);
      for (int id : each.outOfSync()) {
        lacking.computeIfAbsent(id, any -> new ArrayList<>()).add(each);
        if (isFirst || old.inSync().contains(id)) {
          removalDueAt.putIfAbsent(id, cluster.at() + (isFirst ? SECOND : CONFIRMATION));
        }
      }
      for (int id : old.outOfSync()) {
        if (each.inSync().contains(id) && each.leader() >= 0) {
          rejoined.computeIfAbsent(id, any -> new ArrayList<>()).add(each);
        }
      }
    }
    rejoined.forEach((id, partitions) -> report(id, InSyncChange.ADDED, partitions, spans));
    removalDueAt.keySet().retainAll(lacking.keySet());
    for (int id : List.copyOf(removalDueAt.keySet())) {
      boolean staysBehind =
          cluster.at() - removalDueAt.get(id) >= 0
              && cluster.answering().contains(id)
              && !rejoined.containsKey(id);
      if (staysBehind || membership.stateOf(id) != BrokerState.ACTIVE) {
        report(id, InSyncChange.REMOVED, lacking.get(id), spans);
        removalDueAt.remove(id);
      }
    }
  }

  private void report(
      int follower, InSyncChange change, List<Partition> partitions, BrokerSpans spans) {
    Partition.byLeader(partitions.stream())
        .forEach(
            (leader, led) ->
                spans.end(
                    leader,
                    spans
                        .replication()
                        .inSyncChange(BrokerSpans.nameOf(follower), change, led.size())
                        .leaderId(BrokerSpans.nameOf(leader))
                        .brokerState(membership.stateOf(follower))
                        .partitionNames(Partition.firstNames(led))));
  }
}
