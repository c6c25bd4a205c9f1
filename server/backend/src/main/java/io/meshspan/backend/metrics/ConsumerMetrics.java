package io.meshspan.backend.metrics;

import io.meshspan.model.consumers.GroupLag;
import io.meshspan.query.consumers.GroupOrder;
import io.meshspan.store.node.MeshId;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * The lag and members of consumer groups. Clients choose the names, so only the groups furthest
 * behind have series.
 */
final class ConsumerMetrics implements MultiCollector {
  static final int MAX_GROUPS = 2_000;

  private record LabelledGroup(Labels labels, GroupLag lag) {}

  private final Supplier<Map<MeshId, List<GroupLag>>> source;

  ConsumerMetrics(Supplier<Map<MeshId, List<GroupLag>>> source) {
    this.source = source;
  }

  @Override
  public MetricSnapshots collect() {
    List<LabelledGroup> all = new ArrayList<>();
    source.get().forEach((mesh, groups) -> groups.forEach(group -> all.add(labelled(mesh, group))));
    if (all.isEmpty()) {
      return MetricSnapshots.of();
    }
    all.sort(Comparator.comparing(LabelledGroup::lag, GroupOrder.FURTHEST_BEHIND));
    // Truncated names may be equal, and equal labels would fail the whole scrape.
    Map<Labels, GroupLag> kept = new HashMap<>();
    all.stream().limit(MAX_GROUPS).forEach(each -> kept.putIfAbsent(each.labels(), each.lag()));
    return MetricSnapshots.of(
        gauge(
            "meshspan_consumer_group_lag_seconds",
            "How long the oldest unread record of a group has waited.",
            kept,
            GroupLag::isKnown,
            group -> (double) group.nanos() / 1e9),
        gauge(
            "meshspan_consumer_group_lag_estimated",
            "1 if the lag in seconds is estimated from the rate of writes, or is a lower bound.",
            kept,
            GroupLag::isKnown,
            group -> group.isEstimate() ? 1 : 0),
        gauge(
            "meshspan_consumer_group_lag_records",
            "Unread records in all partitions of a group.",
            kept,
            GroupLag::isKnown,
            group -> (double) group.records()),
        gauge(
            "meshspan_consumer_group_members",
            "Members of a group.",
            kept,
            group -> group.memberCount() >= 0,
            group -> (double) group.memberCount()),
        gauge(
            "meshspan_consumer_group_idle_seconds",
            "Time since a group last committed an offset.",
            kept,
            group -> group.idleNanos() >= 0,
            group -> (double) group.idleNanos() / 1e9),
        GaugeSnapshot.builder()
            .name("meshspan_consumer_groups_left_out")
            .help("Groups without series; at most " + MAX_GROUPS + " have them.")
            .dataPoint(GaugeDataPointSnapshot.builder().value(all.size() - kept.size()).build())
            .build());
  }

  private static LabelledGroup labelled(MeshId mesh, GroupLag group) {
    return new LabelledGroup(
        Labels.of(
            "mesh", LabelValues.truncate(mesh.name()), "group", LabelValues.truncate(group.name())),
        group);
  }

  private static GaugeSnapshot gauge(
      String name,
      String help,
      Map<Labels, GroupLag> groups,
      Predicate<GroupLag> isKnown,
      ToDoubleFunction<GroupLag> value) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
    groups.forEach(
        (labels, group) -> {
          if (isKnown.test(group)) {
            gauge.dataPoint(
                GaugeDataPointSnapshot.builder()
                    .labels(labels)
                    .value(value.applyAsDouble(group))
                    .build());
          }
        });
    return gauge.build();
  }
}
