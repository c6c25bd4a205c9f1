package io.meshspan.query.protocols;

import static io.meshspan.model.group.GroupState.CONCURRENT;
import static java.util.stream.Collectors.groupingBy;

import io.meshspan.model.Freshness;
import io.meshspan.model.group.GroupReport;
import io.meshspan.model.group.GroupReport.Role;
import io.meshspan.model.group.GroupReport.Source;
import io.meshspan.model.group.GroupState;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

/**
 * The stored spans of one group. It replays them through a {@link GroupState}, and tells that which
 * nodes are up. Names of nodes are those within the mesh.
 */
final class GroupActivity {
  /** Stores differ in their order of spans with equal times. */
  private static final Comparator<Activity> TIES =
      Comparator.<Activity, String>comparing(it -> it.node().id())
          .thenComparingLong(Activity::count)
          .thenComparingLong(it -> it.report().term());

  record Id(MeshId mesh, String name, boolean hasViews) {}

  final Id id;
  final GroupState<NodeKey> state;
  private final List<Activity> activities;
  private final Map<NodeKey, NodeHistory> nodes;
  private final Map<NodeKey, String> names;

  /** The latest activity that gives each node a role. */
  private final Map<NodeKey, Activity> roles = new HashMap<>();

  private GroupActivity(
      Id id,
      List<Activity> activities,
      Map<NodeKey, NodeHistory> nodes,
      Map<NodeKey, String> names) {
    this.id = id;
    this.activities = activities;
    this.nodes = nodes;
    this.names = names;
    // An ID may be named before its first owner reports.
    Map<String, NodeKey> owners = new HashMap<>();
    for (Activity each : activities) {
      owners.putIfAbsent(each.report().senderId(), each.node());
      owners.putIfAbsent(each.node().id(), each.node());
    }
    owners.remove("");
    state =
        new GroupState<>(this::nameOf, (reporter, name) -> Optional.ofNullable(owners.get(name)));
  }

  /**
   * Sorts activities into groups, by name. A span without a group belongs to its node's only one.
   */
  static List<GroupActivity> of(
      Stream<Activity> all, Map<NodeKey, NodeHistory> nodes, Map<NodeKey, String> names) {
    Map<Id, List<Activity>> groups = new HashMap<>();
    for (List<Activity> own :
        all.filter(it -> it.report().source() != Source.NONE)
            .collect(groupingBy(Activity::node))
            .values()) {
      List<String> named =
          own.stream()
              .filter(it -> !it.is(Activity.VIEW) && !it.report().group().isEmpty())
              .map(it -> it.report().group())
              .distinct()
              .toList();
      for (Activity each : own) {
        boolean isKnown =
            each.is(Activity.VIEW) || !each.report().group().isEmpty() || named.isEmpty();
        if (isKnown || named.size() == 1) {
          Id id =
              new Id(
                  each.node().mesh(),
                  isKnown ? each.report().group() : named.get(0),
                  each.is(Activity.VIEW));
          groups.computeIfAbsent(id, any -> new ArrayList<>()).add(each);
        }
      }
    }
    List<GroupActivity> found = new ArrayList<>();
    groups.forEach(
        (id, group) -> {
          group.sort(Comparator.comparingLong(Activity::first));
          clusters(group).stream()
              .flatMap(it -> GroupState.byVoters(it, Activity::node, Activity::report).stream())
              .forEach(it -> found.add(new GroupActivity(id, it, nodes, names)));
        });
    found.sort(Comparator.comparing(it -> it.id.name()));
    return found;
  }

  /** Services whose servers have the same ids are separate clusters, whatever their group id. */
  private static Collection<List<Activity>> clusters(List<Activity> group) {
    List<NodeKey> members =
        group.stream().map(Activity::node).filter(NodeKey::isNamed).distinct().toList();
    return members.stream().map(NodeKey::id).distinct().count() < members.size()
        ? group.stream().collect(groupingBy(each -> each.process().service())).values()
        : List.of(group);
  }

  /** Adds the first and last span of each activity to the state, in order. Call it once. */
  void replay(ObjLongConsumer<Activity> onAdded) {
    activities.stream()
        .flatMap(it -> it.times().mapToObj(at -> Map.entry(at, it)))
        .sorted(Map.Entry.<Long, Activity>comparingByKey().thenComparing(Map.Entry::getValue, TIES))
        .forEachOrdered(
            span -> {
              Activity each = span.getValue();
              GroupReport report = each.report();
              state.add(each.node(), report, span.getKey());
              if (report.isPeriodic() || report.leads()) {
                roles.put(each.node(), each);
              }
              onAdded.accept(each, span.getKey());
            });
  }

  String nameOf(NodeKey node) {
    return node.mesh().local(names.get(node));
  }

  /** Whether the process that reported a node's role still runs, after the replay. */
  boolean isUp(NodeKey node) {
    Activity role = roles.get(node);
    return !nodes.containsKey(node)
        || !(nodes.get(node).hasEndedAfter(role)
            || (!state.isPeriodic() && (isMissedByCandidates(role) || isSilent(role))));
  }

  private Stream<Activity> others(Activity claim) {
    return activities.stream()
        .filter(it -> !it.node().equals(claim.node()) && nodes.containsKey(it.node()))
        .filter(it -> !it.report().isBefore(state.term()) && it.report().source() != Source.REPLAY);
  }

  /** Ignores a single failure, which is usual at a start, and servers that have found a leader. */
  private boolean isMissedByCandidates(Activity claim) {
    long lastHeard = nodes.get(claim.node()).lastHeard();
    return others(claim)
            .filter(
                it -> it.report().source() == Source.FAILED_ELECTION && !state.isCutOff(it.node()))
            .filter(it -> it.last() - lastHeard > CONCURRENT)
            .filter(it -> !Freshness.CLUSTER.isStale(it.last(), nodes.get(it.node()).lastHeard()))
            .flatMap(it -> it.times().mapToObj(at -> List.of(it.node(), at)))
            .distinct()
            .count()
        > 1;
  }

  /** A leader takes part in all work of its group. Of other work, it misses what it did before. */
  private boolean isSilent(Activity claim) {
    NodeHistory leader = nodes.get(claim.node());
    long interval = leader.newest(claim.type().name()).map(Activity::intervalNanos).orElse(0L);
    return others(claim)
        .anyMatch(
            it ->
                (it.report().role() != Role.CANDIDATE && leader.isSilentUntil(it.last(), interval))
                    || (it.report().isOfServer() && leader.isSilentBeside(nodes.get(it.node()))));
  }
}
