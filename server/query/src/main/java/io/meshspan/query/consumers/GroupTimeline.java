package io.meshspan.query.consumers;

import io.meshspan.model.consumers.GroupLag;
import io.meshspan.model.consumers.GroupMember;
import io.meshspan.model.consumers.PartitionLag;
import io.meshspan.query.consumers.GroupDetail.MemberHistory;
import io.meshspan.query.consumers.GroupDetail.PartitionHistory;
import io.meshspan.query.consumers.GroupDetail.StatePeriod;
import io.meshspan.query.consumers.GroupDetail.TracedChange;
import io.meshspan.query.consumers.LagHistory.LagSample;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.NodeIds;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Builds a {@link GroupDetail} from one group's reports, which must come in the order of their
 * times.
 */
final class GroupTimeline {
  private static final int MAX_PARTITIONS = 4_000;
  private static final int MAX_MEMBERS = 1_000;
  private static final int MAX_PERIODS = 200;
  private static final int MAX_CHANGES = 500;
  private static final int MAX_CHARTED = 8;

  /** A longer time without a report is a gap in every period. */
  private static final long MAX_GAP = Duration.ofSeconds(35).toNanos();

  private final TimeSteps steps;
  private final Runnable onDropped;
  private final Map<String, LagHistory> partitions = new HashMap<>();
  private final Deque<StatePeriod> states = new ArrayDeque<>();

  /** In access order, so that the member that left first is dropped first. */
  private final Map<GroupMember, Deque<StatePeriod>> members = new LinkedHashMap<>(16, 0.75f, true);

  private final Deque<TracedChange> changes = new ArrayDeque<>();
  private long changeCount;
  private long previousAt;

  GroupTimeline(TimeSteps steps, Runnable onDropped) {
    this.steps = steps;
    this.onDropped = onDropped;
  }

  void add(GroupLag group, TraceId trace) {
    long at = group.at();
    for (PartitionLag each : group.partitions()) {
      if (partitions.size() >= MAX_PARTITIONS && !partitions.containsKey(each.partition())) {
        onDropped.run();
      } else if (each.isKnown()) {
        partitions
            .computeIfAbsent(each.partition(), any -> new LagHistory(steps))
            .add(new LagSample(at, each.nanos(), each.records(), trace));
      }
    }
    extend(states, group.state(), at, trace);
    Map<GroupMember, Long> held = partitionsByMember(group);
    for (GroupMember member : group.members()) {
      extend(
          members.computeIfAbsent(member, any -> new ArrayDeque<>()),
          held.containsKey(member) ? "assigned" : "unassigned",
          at,
          trace);
      if (members.size() > MAX_MEMBERS) {
        members.remove(members.keySet().iterator().next());
        onDropped.run();
      }
    }
    previousAt = at;
  }

  void add(TracedChange change) {
    changes.add(change);
    if (++changeCount > MAX_CHANGES) {
      changes.removeFirst();
    }
  }

  private void extend(Deque<StatePeriod> periods, String state, long at, TraceId trace) {
    if (!periods.isEmpty() && periods.getLast().to() == previousAt && at - previousAt <= MAX_GAP) {
      StatePeriod last = periods.removeLast();
      periods.add(new StatePeriod(last.state(), last.from(), at, last.trace()));
      if (last.state().equals(state)) {
        return;
      }
    }
    periods.add(new StatePeriod(state, at, at, trace));
    if (periods.size() > MAX_PERIODS) {
      periods.removeFirst();
      onDropped.run();
    }
  }

  GroupDetail toDetail(GroupLag last, NameFilter filter, int limit) {
    List<PartitionLag> matching = filter.select(last.partitions());
    List<PartitionHistory> selected =
        matching.stream()
            .sorted(
                Comparator.comparingLong(PartitionLag::nanos)
                    .thenComparingLong(PartitionLag::records)
                    .reversed()
                    .thenComparing(PartitionLag::partition, NodeIds.NATURAL_ORDER))
            .limit(limit)
            .map(
                each ->
                    new PartitionHistory(
                        each, partitions.getOrDefault(each.partition(), new LagHistory(steps))))
            .toList();
    LagHistory.chartHighest(selected.stream().map(PartitionHistory::history), MAX_CHARTED);
    Map<GroupMember, Long> held = partitionsByMember(last);
    List<MemberHistory> listed = new ArrayList<>();
    members.forEach(
        (member, periods) ->
            listed.add(
                new MemberHistory(
                    member,
                    periods.getLast().to() == last.at(),
                    held.getOrDefault(member, 0L),
                    List.copyOf(periods))));
    listed.sort(
        Comparator.comparing(MemberHistory::isCurrent)
            .reversed()
            .thenComparing(each -> each.member().text(), NodeIds.NATURAL_ORDER));
    return new GroupDetail(
        selected, matching.size(), List.copyOf(states), listed, List.copyOf(changes), changeCount);
  }

  private static Map<GroupMember, Long> partitionsByMember(GroupLag group) {
    return group.partitions().stream()
        .flatMap(each -> each.owner().stream())
        .collect(Collectors.groupingBy(owner -> owner, Collectors.counting()));
  }
}
