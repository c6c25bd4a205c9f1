package io.meshspan.query.protocols;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.meshspan.model.Freshness;
import io.meshspan.model.group.GroupReport.Role;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What one node did in a time range, and whether its process lasted. Not thread-safe. */
final class NodeHistory {
  /** Spans still begin while a node shuts down. */
  private static final long STOPPING = Duration.ofSeconds(10).toNanos();

  /** So many spans make an operation regular, and so many missing ones make a silence. */
  private static final int REGULAR = 10;

  private record Operation(String name, SpanKind kind, String group) {
    static Operation of(Activity activity) {
      return new Operation(
          activity.type().name(), activity.type().kind(), activity.report().group());
    }
  }

  private final List<Activity> oldestFirst;
  private final List<Activity> lifecycle;
  private final Map<ProcessIdentity, LongSummaryStatistics> runs = new HashMap<>();
  private final Map<Operation, Activity> regular = new HashMap<>();
  private final Map<NodeHistory, Boolean> silentBeside = new HashMap<>();

  static Map<NodeKey, NodeHistory> of(List<Activity> all) {
    return all.stream()
        .collect(groupingBy(Activity::node, collectingAndThen(toList(), NodeHistory::new)));
  }

  private NodeHistory(List<Activity> activities) {
    // A watcher stands in for a node that the cluster lists, and that sends no spans itself.
    long own = lastOf(activities.stream().filter(each -> !each.process().isWatcher()));
    long listed = lastOf(activities.stream().filter(each -> each.is(NodeRoles.BROKER)));
    oldestFirst =
        activities.stream()
            .filter(
                each ->
                    !each.process().isWatcher()
                        || own == 0
                        || Freshness.MEMBER.isStale(own, listed))
            .sorted(Comparator.comparingLong(Activity::last))
            .toList();
    lifecycle =
        oldestFirst.stream()
            .filter(each -> each.is(Activity.START) || each.is(Activity.STOP))
            .toList();
    for (Activity each : oldestFirst) {
      LongSummaryStatistics run =
          runs.computeIfAbsent(each.process(), any -> new LongSummaryStatistics());
      run.accept(each.first());
      run.accept(each.last());
      if (each.count() >= REGULAR && each.report().role() != Role.CANDIDATE) {
        regular.put(Operation.of(each), each);
      }
    }
  }

  private static long lastOf(Stream<Activity> activities) {
    return activities.mapToLong(Activity::last).max().orElse(0);
  }

  /** By their newest spans. */
  List<Activity> oldestFirst() {
    return oldestFirst;
  }

  long lastHeard() {
    return newest().last();
  }

  Activity newest() {
    return oldestFirst.get(oldestFirst.size() - 1);
  }

  Optional<Activity> newest(String name) {
    return oldestFirst.stream().filter(each -> each.is(name)).reduce((older, newer) -> newer);
  }

  /** Its newest status, or else the newest other span of a Raft server. */
  Optional<Activity> newestOfServer() {
    return newest(Activity.STATUS)
        .or(
            () ->
                oldestFirst.stream()
                    .filter(it -> it.report().isOfServer())
                    .reduce((older, newer) -> newer));
  }

  /** Whether it is a cluster's member, which sends a span every few seconds. */
  boolean hasHeartbeats() {
    return oldestFirst.stream()
        .map(it -> it.type().name())
        .anyMatch(
            name ->
                name.startsWith("raft.")
                    || name.startsWith("replication.")
                    || name.equals(Activity.VIEW)
                    || name.equals(SpanNames.MESH_MESSAGE_FORWARD));
  }

  /** Whether the node announced a stop, and has not run since. */
  boolean hasStopped() {
    if (newest().process().isWatcher()) {
      return newest().type().state().equals(EnumValues.REPLICATION_BROKER_STATE_STOPPED);
    }
    // A process reports its messages and its exit however long it takes to stop.
    return oldestFirst.stream()
        .filter(each -> !FamilyClassifier.isRuntime(each.type().name()))
        .reduce((older, newer) -> newer)
        .filter(this::hasStoppedAfter)
        .isPresent();
  }

  private boolean hasStoppedAfter(Activity activity) {
    return events(Activity.STOP, activity)
        .anyMatch(
            stop ->
                stop.last() >= activity.last()
                    || (stop.process().equals(activity.process())
                        && stop.last() > activity.last() - STOPPING
                        && !hasStartedAfter(stop.last(), activity)));
  }

  /** Whether the program that sent this activity announced a start after a time. */
  boolean hasStartedAfter(long time, Activity activity) {
    return events(Activity.START, activity).anyMatch(start -> start.last() > time);
  }

  /** A node may run several services, each with its own starts and stops. */
  private Stream<Activity> events(String name, Activity activity) {
    return lifecycle.stream()
        .filter(each -> each.is(name) && isSameService(each.process(), activity));
  }

  private static boolean isSameService(ProcessIdentity process, Activity activity) {
    return process.service().equals(activity.process().service());
  }

  /** Whether the process of this activity has stopped, or has a successor. */
  boolean hasEndedAfter(Activity activity) {
    LongSummaryStatistics own = runs.get(activity.process());
    long end = own == null ? activity.last() : own.getMax();
    return hasStoppedAfter(activity)
        || hasStartedAfter(activity.last(), activity)
        || runs.entrySet().stream()
            .anyMatch(
                run -> isSameService(run.getKey(), activity) && run.getValue().getMin() > end);
  }

  /** Whether a peer went on with work that both did regularly, long after this node's last span. */
  boolean isSilentBeside(NodeHistory peer) {
    return Freshness.MEMBER.isStale(lastHeard(), peer.lastHeard())
        && silentBeside.computeIfAbsent(
            peer, any -> peer.regular.values().stream().anyMatch(this::misses));
  }

  private boolean misses(Activity ofPeer) {
    Activity own = regular.get(Operation.of(ofPeer));
    return own != null
        && isSilentUntil(ofPeer.last(), Math.max(own.intervalNanos(), ofPeer.intervalNanos()));
  }

  /** Whether the node's last span is long before a time, for work with this usual interval. */
  boolean isSilentUntil(long time, long intervalNanos) {
    return Freshness.MEMBER.isStale(lastHeard(), time)
        && (time - lastHeard()) / REGULAR > intervalNanos;
  }
}
