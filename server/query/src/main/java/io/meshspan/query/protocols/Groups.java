package io.meshspan.query.protocols;

import io.meshspan.model.Freshness;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.group.GroupState;
import io.meshspan.query.QueryService;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The Raft groups, or the groups with views, in a time range. Their state includes what was
 * reported before the range, and what a filter hides.
 *
 * @param readFrom present if the range has more spans than the query reads
 */
public record Groups(List<Group> groups, @Json.UnixNano Optional<Long> readFrom) {
  /** A group without statuses sends nothing while it is idle. */
  private static final long MAX_IDLE = Duration.ofHours(1).toNanos();

  private static final int MAX_STEPS = 120;
  private static final int MAX_POSITIONS = 20_000;

  /**
   * A group at the end of the range.
   *
   * @param isPeriodic whether it has statuses or views; if not, it may have an unknown leader
   * @param sides the members that name each leader
   */
  public record Group(
      MeshId mesh,
      String name,
      boolean isPeriodic,
      Optional<String> leader,
      @Json.OmitUnknown long term,
      @Json.OmitUnknown String protocol,
      @Json.Entries(key = "leader", value = "nodes") Map<String, List<String>> sides,
      @Json.UnixNano long lastReport,
      List<GroupTimeline.Member> members) {}

  /**
   * Reads the groups.
   *
   * @param filter selects periods and positions, and the groups that have any
   * @param now when the last periods end, unless the range ends earlier
   */
  public static Groups of(
      QueryService queries,
      TimeRange range,
      boolean hasViews,
      Optional<SpanPredicate> filter,
      long now) {
    long end = range.endEpochNanos();
    ActivityScan.Result scan =
        ActivityScan.of(queries, new TimeRange(Math.max(0, end - MAX_IDLE), end));
    Map<NodeKey, NodeHistory> nodes = NodeHistory.of(scan.activities());
    boolean readsLog = !hasViews && lacksStatuses(nodes);
    Set<String> wanted =
        readsLog
            ? Set.of(Activity.STATUS, Activity.COMMIT, Activity.REPLICATION, Activity.ELECTION)
            : Set.of(hasViews ? Activity.VIEW : Activity.STATUS);
    long before = readsLog ? MAX_IDLE : Freshness.MEMBER.nanos();
    TimeRange wider = range.startingEarlier(before);
    long readFrom = ScanBudget.readFrom(queries, wider, wanted::contains, SumsQuery.MAX_SPANS);
    SpanPredicate named = new SpanPredicate.OnName(wanted::contains);
    ActivityScan.Result each =
        ActivityScan.ofEach(queries, new TimeRange(readFrom, end), named, filter);
    Map<NodeKey, String> names = new HashMap<>(each.names());
    names.putAll(scan.names());
    // A watcher stands in only for a node that sends no spans itself.
    List<Activity> spans = new ArrayList<>(each.activities());
    spans.removeIf(
        it ->
            it.process().isWatcher()
                && nodes.containsKey(it.node())
                && !nodes.get(it.node()).newest().process().isWatcher());

    long start = Math.max(readFrom, range.startEpochNanos());
    TimeRange shown = new TimeRange(start, Math.max(start, Math.min(end, now)));
    long members =
        spans.stream().map(it -> List.of(it.node(), it.report().group())).distinct().count();
    long steps = Math.max(1, Math.min(MAX_STEPS, MAX_POSITIONS / (members + 1)));
    Stream<Activity> scanned =
        nodes.values().stream()
            .flatMap(it -> it.oldestFirst().stream())
            .filter(it -> it.is(Activity.VIEW) == hasViews);
    List<Group> groups = new ArrayList<>();
    for (GroupActivity group :
        GroupActivity.of(Stream.concat(spans.stream(), scanned), nodes, names)) {
      GroupTimeline timeline =
          new GroupTimeline(group, shown, (end - start) / steps + 1, filter.isEmpty());
      group.replay(timeline::add);
      describe(group, timeline, queries.nodes())
          .filter(it -> !it.isPeriodic() || !Freshness.MEMBER.isStale(it.lastReport(), start))
          .ifPresent(groups::add);
    }
    List<Group> selected =
        groups.stream()
            .filter(
                it ->
                    filter.isEmpty()
                        || it.members().stream().anyMatch(member -> !member.periods().isEmpty()))
            .toList();
    return new Groups(selected.isEmpty() ? groups : selected, ScanBudget.cutAt(readFrom, range));
  }

  /** The log of a group with statuses adds nothing, and would use up the budget. */
  private static boolean lacksStatuses(Map<NodeKey, NodeHistory> nodes) {
    List<NodeHistory> servers =
        nodes.values().stream().filter(it -> it.newestOfServer().isPresent()).toList();
    return servers.isEmpty()
        || servers.stream().anyMatch(it -> it.newest(Activity.STATUS).isEmpty());
  }

  /** Empty if only clients have named the group. */
  private static Optional<Group> describe(
      GroupActivity group, GroupTimeline timeline, NodeDirectory nodes) {
    GroupState<NodeKey> state = group.state;
    Optional<GroupState.Leader> leader = state.leader(group::isUp);
    Map<String, List<String>> sides = new TreeMap<>();
    state
        .sides(group::isUp)
        .forEach(
            (name, side) -> sides.put(name, side.stream().map(group::nameOf).sorted().toList()));
    return state.members().stream()
        .max(Comparator.comparingLong(GroupState.Member::at))
        .map(
            newest ->
                new Group(
                    group.id.mesh(),
                    group.id.name(),
                    state.isPeriodic(),
                    leader.map(GroupState.Leader::name),
                    leader.map(it -> it.report().term()).orElse(SpanFields.ABSENT),
                    newest.report().protocol(),
                    sides,
                    newest.at(),
                    timeline.finish(leader.map(GroupState.Leader::name), sides.keySet(), nodes)));
  }
}
