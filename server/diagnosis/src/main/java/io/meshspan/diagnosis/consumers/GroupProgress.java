package io.meshspan.diagnosis.consumers;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.model.consumers.ConsumerCluster;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.model.consumers.GroupMember;
import io.meshspan.model.consumers.PartitionLag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a group's reports show over time: waiting partitions, growing backlogs and lost records. */
final class GroupProgress {
  /** A partition that has waited this long is about to be stuck, and no sign of a slow group. */
  private static final long STALLED = 50 * SECOND;

  /** A member that has committed a backlog within this time is still working on it. */
  private static final long BUSY = MINUTE;

  /** Partitions of one member, or of the whole group, whose backlog grows. */
  record Backlog(List<PartitionLag> partitions, LagTrend trend) {}

  private final GroupPresence presence = new GroupPresence();
  private final Map<String, PartitionProgress> byPartition = new HashMap<>();
  private final Map<Optional<GroupMember>, Long> busyAt = new HashMap<>();
  private Map<List<String>, Backlog> backlogs = Map.of();
  private List<PartitionProgress> current = List.of();
  private long at = NEVER;
  private long endWhenActive;

  /** Takes the wait from which a partition is stuck, and the lag from which a backlog counts. */
  void add(GroupLag group, long minWait, long minLag) {
    at = group.at();
    // A single report may lack a partition.
    byPartition.values().removeIf(each -> at - each.seenAt() > ConsumerCluster.CURRENT_NANOS);
    busyAt.values().removeIf(each -> at - each > BUSY);
    current = new ArrayList<>();
    boolean isActive = group.memberCount() > 0;
    for (PartitionLag lag : group.partitions()) {
      PartitionProgress progress =
          byPartition.computeIfAbsent(lag.partition(), any -> new PartitionProgress(lag));
      current.add(progress);
      if (progress.update(lag, at)) {
        isActive = true;
        if (lag.nanos() >= PartitionProgress.BEHIND) {
          busyAt.put(lag.owner(), at);
        }
      }
    }
    if (isActive) {
      presence.active(at);
      endWhenActive = end();
    } else {
      presence.absent(at, group.idleNanos());
    }
    for (PartitionProgress each : current) {
      // A member with a backlog reads one partition after the other.
      boolean isQueued =
          busyAt.containsKey(each.lag().owner()) && !each.isBlocked() && !each.isStuck(at, minWait);
      if (!isActive || isQueued) {
        each.restartWait(at);
      }
    }
    updateBacklogs(minLag);
  }

  /** A trend belongs to a set of partitions, so a new assignment starts a new one. */
  private void updateBacklogs(long minLag) {
    List<PartitionLag> known =
        current.stream().map(PartitionProgress::lag).filter(PartitionLag::isKnown).toList();
    List<List<PartitionLag>> sets = new ArrayList<>(List.of(known));
    sets.addAll(
        known.stream()
            .collect(
                Collectors.groupingBy(PartitionLag::owner, LinkedHashMap::new, Collectors.toList()))
            .values());
    Map<List<String>, Backlog> next = new LinkedHashMap<>();
    for (List<PartitionLag> set : sets) {
      next.computeIfAbsent(
          set.stream().map(PartitionLag::partition).toList(),
          names -> {
            LagTrend trend =
                backlogs.containsKey(names) && !hasStalledBesideHealthy(set)
                    ? backlogs.get(names).trend()
                    : new LagTrend();
            trend.add(set, minLag, at);
            return new Backlog(set, trend);
          });
    }
    backlogs = next;
  }

  /** Such a backlog grows because a partition stands still, not because reading is slow. */
  private boolean hasStalledBesideHealthy(List<PartitionLag> set) {
    return set.stream().anyMatch(each -> byPartition.get(each.partition()).waited(at) >= STALLED)
        && set.stream()
            .anyMatch(
                each ->
                    byPartition.get(each.partition()).hasMovedWithin(0, at)
                        && each.nanos() < PartitionProgress.BEHIND);
  }

  GroupPresence presence() {
    return presence;
  }

  List<PartitionProgress> partitions() {
    return current;
  }

  /** The backlogs that grow while they are read. That of the whole group comes first. */
  List<Backlog> growingBacklogs() {
    return backlogs.values().stream().filter(each -> each.trend().isFallingBehind()).toList();
  }

  /** The records that have arrived since the group was last active. */
  long arrivedSinceActive() {
    return end() - endWhenActive;
  }

  private long end() {
    return current.stream().mapToLong(each -> each.lag().end()).sum();
  }
}
