package io.meshspan.query.consumers;

import io.meshspan.model.consumers.ConsumerCluster;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.model.consumers.GroupStatus;
import io.meshspan.model.consumers.LogStatus;
import io.meshspan.model.consumers.MemberChange;
import io.meshspan.model.consumers.TopicLoad;
import io.meshspan.query.consumers.Consumers.ClusterGroups;
import io.meshspan.query.consumers.Consumers.GroupHistory;
import io.meshspan.query.consumers.GroupDetail.TracedChange;
import io.meshspan.query.consumers.LagHistory.LagSample;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Passes one cluster's reports to the model in the order of their times, and records the results.
 */
final class ClusterReplay {
  private static final int MAX_TOPICS = 1_000;
  private static final int MAX_CHARTED = 6;

  private final TimeSteps steps;
  private final ConsumerCluster model;
  private final Map<String, GroupHistory> groups = new HashMap<>();
  private final Optional<GroupTimeline> timeline;
  private long lastReport;

  /**
   * @param isOneGroup whether all reports are of one group, whose details are wanted
   */
  ClusterReplay(TimeSteps steps, boolean isOneGroup, Runnable onDropped) {
    this.steps = steps;
    this.model = new ConsumerCluster(onDropped);
    this.timeline =
        isOneGroup ? Optional.of(new GroupTimeline(steps, onDropped)) : Optional.empty();
  }

  void add(LogStatus status) {
    lastReport = status.at();
    model.add(status);
  }

  void add(GroupStatus status, TraceId trace) {
    lastReport = status.at();
    model.add(status).ifPresent(lag -> record(lag, trace));
  }

  void add(MemberChange change, TraceId trace) {
    timeline.ifPresent(
        each -> each.add(new TracedChange(change.at(), change.change(), change.member(), trace)));
  }

  private void record(GroupLag lag, TraceId trace) {
    GroupHistory before = groups.get(lag.name());
    LagHistory history = before == null ? new LagHistory(steps) : before.history();
    if (lag.isKnown()) {
      history.add(new LagSample(lag.at(), lag.nanos(), lag.records(), trace));
    }
    groups.put(lag.name(), new GroupHistory(lag, trace, history));
    timeline.ifPresent(each -> each.add(lag, trace));
  }

  ClusterGroups result(MeshId mesh, NameFilter filter, int limit) {
    List<TopicLoad> topics =
        model.topics(lastReport).stream()
            .sorted(Comparator.comparingDouble(TopicLoad::rate).reversed())
            .toList();
    // One group is shown even if it is no longer reported: an old incident may link to it.
    List<GroupHistory> matching =
        timeline.isPresent()
            ? groups.values().stream().limit(1).toList()
            : model.groups(lastReport).stream()
                .filter(filter::accepts)
                .sorted(GroupOrder.FURTHEST_BEHIND)
                .map(each -> groups.get(each.name()))
                .toList();
    List<GroupHistory> listed = matching.stream().limit(limit).toList();
    LagHistory.chartHighest(
        listed.stream()
            .filter(each -> listed.size() == 1 || !each.isInactive())
            .map(GroupHistory::history),
        MAX_CHARTED);
    return new ClusterGroups(
        mesh,
        lastReport,
        topics.size(),
        matching.size(),
        topics.stream().limit(MAX_TOPICS).toList(),
        listed,
        timeline
            .filter(any -> !listed.isEmpty())
            .map(each -> each.toDetail(listed.get(0).lag(), filter, limit)));
  }
}
