package io.meshspan.diagnosis.detect.consumers;

import io.meshspan.model.consumers.GroupMember;
import io.meshspan.model.consumers.PartitionLag;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The trend of a group's backlog, and of each member's. A trend belongs to a set of partitions, so
 * a new assignment starts a new one.
 */
final class Backlogs {
  /** Partitions of one member, or of the whole group, whose backlog grows. */
  record Backlog(List<PartitionLag> partitions, LagTrend trend) {}

  private List<PartitionProgress> assigned = List.of();
  private List<Optional<GroupMember>> owners = List.of();
  private Map<List<PartitionProgress>, LagTrend> trends = new LinkedHashMap<>();

  void add(List<PartitionProgress> partitions, long minLag, boolean isReported, long at) {
    if (hasOtherAssignment(partitions)) {
      assign(partitions);
    }
    trends.replaceAll((set, trend) -> hasStalledBesideHealthy(set, at) ? new LagTrend() : trend);
    trends.forEach((set, trend) -> trend.add(set, minLag, isReported, at));
  }

  private boolean hasOtherAssignment(List<PartitionProgress> partitions) {
    boolean differs = !partitions.equals(assigned);
    for (int i = 0; !differs && i < partitions.size(); i++) {
      differs = !partitions.get(i).lag().owner().equals(owners.get(i));
    }
    return differs;
  }

  private void assign(List<PartitionProgress> partitions) {
    assigned = partitions;
    owners = partitions.stream().map(each -> each.lag().owner()).toList();
    List<List<PartitionProgress>> sets = new ArrayList<>(List.of(partitions));
    sets.addAll(
        partitions.stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.lag().owner(), LinkedHashMap::new, Collectors.toList()))
            .values());
    Map<List<PartitionProgress>, LagTrend> next = new LinkedHashMap<>();
    sets.forEach(set -> next.put(set, trends.getOrDefault(set, new LagTrend())));
    trends = next;
  }

  /** Such a backlog grows because a partition stands still, not because reading is slow. */
  private static boolean hasStalledBesideHealthy(List<PartitionProgress> set, long at) {
    boolean hasStalled = false;
    boolean hasHealthy = false;
    for (PartitionProgress each : set) {
      hasStalled |= each.tried(at) >= PartitionProgress.STALLED;
      hasHealthy |=
          each.pace().hasCommittedWithin(0, at) && each.lag().nanos() < PartitionProgress.BEHIND;
    }
    return hasStalled && hasHealthy;
  }

  boolean areCatchingUp() {
    return trends.values().stream().allMatch(LagTrend::isCatchingUp);
  }

  /** A backlog that grows while it is read; that of the whole group if possible. */
  Optional<Backlog> growing() {
    for (Map.Entry<List<PartitionProgress>, LagTrend> each : trends.entrySet()) {
      if (each.getValue().isFallingBehind()) {
        return Optional.of(
            new Backlog(
                each.getKey().stream().map(PartitionProgress::lag).toList(), each.getValue()));
      }
    }
    return Optional.empty();
  }
}
