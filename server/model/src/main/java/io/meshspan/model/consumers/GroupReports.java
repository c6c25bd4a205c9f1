package io.meshspan.model.consumers;

import io.meshspan.model.names.EnumValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Joins the parts of one group's reports, and keeps the last complete one. */
final class GroupReports {
  /** A coordinator that is cut off goes on reporting. It is ignored while its successor reports. */
  private static final long CURRENT = Duration.ofSeconds(25).toNanos();

  private final Map<String, GroupStatus.Position> positions = new LinkedHashMap<>();
  private final Set<GroupMember> members = new LinkedHashSet<>();
  private Set<String> unsubscribed = Set.of();
  private String coordinator = "";
  private String formerCoordinator = "";
  private long at;
  private Optional<GroupLag> latest = Optional.empty();

  GroupReports copy() {
    GroupReports copy = new GroupReports();
    copy.positions.putAll(positions);
    copy.members.addAll(members);
    copy.unsubscribed = unsubscribed;
    copy.coordinator = coordinator;
    copy.formerCoordinator = formerCoordinator;
    copy.at = at;
    copy.latest = latest;
    return copy;
  }

  /** Returns the group if this part completes a report. */
  Optional<GroupLag> add(GroupStatus part, Function<GroupStatus.Position, PartitionLag> lagOf) {
    if (isOutdated(part)) {
      return Optional.empty();
    }
    if (!part.coordinator().equals(coordinator)) {
      formerCoordinator = coordinator;
      coordinator = part.coordinator();
    }
    if (part.at() > at) {
      at = part.at();
      positions.clear();
      members.clear();
    }
    part.positions().forEach(each -> positions.put(each.partition(), each));
    members.addAll(part.members());
    if (positions.size() < part.partitionCount()) {
      return Optional.empty();
    }
    if (part.memberCount() >= 0) {
      updateSubscription(part.state());
    }
    List<PartitionLag> partitions = new ArrayList<>(positions.size());
    for (GroupStatus.Position each : positions.values()) {
      if (each.owner().isPresent()
          || unsubscribed.isEmpty()
          || !unsubscribed.contains(LogStatus.topicOf(each.partition()))) {
        partitions.add(lagOf.apply(each));
      }
    }
    latest =
        Optional.of(
            new GroupLag(
                at,
                part.group(),
                coordinator,
                part.state(),
                part.protocol(),
                part.memberCount(),
                part.idleNanos(),
                List.copyOf(members),
                partitions));
    positions.clear();
    members.clear();
    return latest;
  }

  private boolean isOutdated(GroupStatus part) {
    return part.at() < at
        || latest.filter(each -> each.at() == part.at()).isPresent()
        || (part.coordinator().equals(formerCoordinator) && part.at() - at < CURRENT);
  }

  /** Offsets outlive a subscription by days. Only a stable group shows which topics it reads. */
  private void updateSubscription(String state) {
    if (state.equals(EnumValues.CONSUMER_GROUP_STATE_STABLE)) {
      Set<String> others = topics(/* isOwned= */ false);
      Set<String> owned = others.isEmpty() ? Set.of() : topics(/* isOwned= */ true);
      others.removeAll(owned);
      unsubscribed = owned.isEmpty() ? Set.of() : others;
    }
  }

  private Set<String> topics(boolean isOwned) {
    Set<String> topics = new HashSet<>();
    for (GroupStatus.Position each : positions.values()) {
      if (each.owner().isPresent() == isOwned) {
        topics.add(LogStatus.topicOf(each.partition()));
      }
    }
    return topics;
  }

  long reportedAt() {
    return at;
  }

  Optional<GroupLag> latest() {
    return latest;
  }

  /** The number of partitions and members that it holds. */
  int size() {
    return positions.size()
        + members.size()
        + latest.map(each -> each.partitions().size() + each.members().size()).orElse(0);
  }
}
