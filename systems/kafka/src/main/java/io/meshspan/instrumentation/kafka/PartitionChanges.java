package io.meshspan.instrumentation.kafka;

import io.meshspan.api.replication.InSyncChange;
import io.meshspan.api.replication.InSyncChangeSpan;
import io.meshspan.api.replication.LeaderChangeSpan;
import io.meshspan.api.replication.ReplicationSpans;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.ServerIdentity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Aggregates changes of leaders and in-sync sets into a few spans, because one broker's failure can
 * change thousands of partitions.
 */
final class PartitionChanges {
  private static final long NO_LEADER = -1;

  private record FollowerChange(long followerId, InSyncChange change) {}

  private final Map<Long, List<PartitionName>> byPreviousLeader = new TreeMap<>();
  private final Map<FollowerChange, List<PartitionName>> byFollower = new LinkedHashMap<>();

  /**
   * Adds a partition that this broker leads.
   *
   * @param before null if the partition is new to this broker
   */
  void add(PartitionName name, Assignment before, Assignment now) {
    if (before == null || before.leader() != now.leader()) {
      byPreviousLeader
          .computeIfAbsent(before == null ? NO_LEADER : before.leader(), any -> new ArrayList<>())
          .add(name);
    }
    if (before == null) {
      return;
    }
    for (long id : before.inSyncExcept(now)) {
      add(name, id, now.hasReplica(id) ? InSyncChange.REMOVED : InSyncChange.REASSIGNED);
    }
    for (long id : now.inSyncExcept(before)) {
      if (id != now.leader()) {
        add(name, id, InSyncChange.ADDED);
      }
    }
  }

  private void add(PartitionName name, long followerId, InSyncChange change) {
    byFollower
        .computeIfAbsent(new FollowerChange(followerId, change), any -> new ArrayList<>())
        .add(name);
  }

  void record(NodeSpans spans, BrokerRegistrations brokers) {
    ServerIdentity identity = spans.identity();
    ReplicationSpans replication = spans.replication(spans.now());
    byPreviousLeader.forEach(
        (previous, names) -> {
          LeaderChangeSpan span =
              replication
                  .leaderChange(identity.name(), names.size())
                  .partitionNames(PartitionName.firstNames(names));
          spans.end(
              previous < 0 ? span : span.previousLeaderId(identity.nameOf(previous)), spans.now());
        });
    byFollower.forEach(
        (key, names) -> {
          InSyncChangeSpan span =
              replication.inSyncChange(
                  identity.nameOf(key.followerId()), key.change(), names.size());
          brokers.stateOf(key.followerId()).ifPresent(span::brokerState);
          spans.end(
              span.leaderId(identity.name()).partitionNames(PartitionName.firstNames(names)),
              spans.now());
        });
  }
}
