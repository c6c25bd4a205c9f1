package io.meshspan.query.protocols;

import static io.meshspan.model.raft.RaftGroup.CONCURRENT;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import io.meshspan.model.raft.RaftGroup;
import io.meshspan.model.raft.RaftGroup.Claim;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The stored spans of one Raft group. {@link RaftGroup} names its latest leader; this class decides
 * whether that server still leads. Heartbeats have no spans, so it does until other spans
 * contradict it. If the servers report their status, {@link ReportedLeader} decides instead.
 */
final class GroupActivity {
  /** A deposed leader may still apply what it had committed, but not for this long. */
  private static final long APPLYING = Duration.ofSeconds(10).toNanos();

  /** A server without a leader stands for election again within this time. */
  private static final long RETRY = Duration.ofSeconds(30).toNanos();

  private record Id(MeshId mesh, String name) {}

  private final Id id;
  private final List<Activity> activities;
  private final Map<NodeKey, NodeHistory> nodes;

  private GroupActivity(Id id, List<Activity> activities, Map<NodeKey, NodeHistory> nodes) {
    this.id = id;
    this.activities = activities;
    this.nodes = nodes;
  }

  /** The groups of these nodes, sorted by name. */
  static List<GroupActivity> of(Map<NodeKey, NodeHistory> nodes) {
    Map<Id, List<Activity>> groups = new HashMap<>();
    nodes.forEach((key, node) -> add(key.mesh(), node, groups));
    return groups.entrySet().stream()
        .flatMap(
            group ->
                clusters(group.getValue()).stream()
                    .map(cluster -> new GroupActivity(group.getKey(), cluster, nodes)))
        .sorted(Comparator.comparing(GroupActivity::name))
        .toList();
  }

  /** A span without a group belongs to its node's only one. With several it says nothing. */
  private static void add(MeshId mesh, NodeHistory node, Map<Id, List<Activity>> groups) {
    List<Activity> raft =
        node.oldestFirst().stream()
            .filter(each -> each.type().name().startsWith("raft."))
            .filter(each -> !each.type().state().equals(Activity.REPLAYED))
            .toList();
    Set<String> named =
        raft.stream()
            .map(each -> each.type().group())
            .filter(group -> !group.isEmpty())
            .collect(toSet());
    for (Activity each : raft) {
      String group = each.type().group();
      if (!group.isEmpty() || named.size() <= 1) {
        Id id = new Id(mesh, group.isEmpty() ? named.stream().findAny().orElse("") : group);
        groups.computeIfAbsent(id, any -> new ArrayList<>()).add(each);
      }
    }
  }

  /** Services whose servers have the same ids are separate clusters, whatever their group id. */
  private static Collection<List<Activity>> clusters(List<Activity> group) {
    List<NodeKey> members =
        group.stream().map(Activity::node).filter(NodeKey::isNamed).distinct().toList();
    return members.stream().map(NodeKey::id).distinct().count() < members.size()
        ? group.stream().collect(groupingBy(each -> each.process().service())).values()
        : List.of(group);
  }

  MeshId mesh() {
    return id.mesh();
  }

  /** "" if its spans name none. */
  String name() {
    return id.name();
  }

  /** Returns the leader's latest claim, unless its leadership has ended. */
  Optional<Activity> leader() {
    List<Activity> statuses = activities.stream().filter(each -> each.is(Activity.STATUS)).toList();
    if (!statuses.isEmpty()) {
      return ReportedLeader.of(statuses, nodes);
    }
    RaftGroup<Activity> group = new RaftGroup<>();
    for (Activity each :
        activities.stream()
            .filter(Activity::claimsToLead)
            .sorted(Comparator.comparingLong(Activity::last))
            .toList()) {
      Activity latest = group.leader().map(Claim::source).orElse(each);
      if (isOfEarlierTerm(each, latest) && isOfEarlierCluster(latest, each)) {
        group = new RaftGroup<>();
      }
      group.add(new Claim<>(each, each.term(), each.last(), each.is(Activity.ELECTION)));
    }
    return group.leader().map(Claim::source).filter(claim -> !hasEnded(claim));
  }

  private boolean hasEnded(Activity claim) {
    return nodes.get(claim.node()).hasEndedAfter(claim)
        || hasSteppedDown(claim)
        || hasHigherTerm(claim)
        || isMissedByCandidates(claim)
        || isSilent(claim);
  }

  private Stream<Activity> own(Activity claim) {
    return activities.stream().filter(each -> each.node().equals(claim.node()));
  }

  private Stream<Activity> others(Activity claim) {
    return activities.stream().filter(each -> !each.node().equals(claim.node()));
  }

  private static boolean isOfEarlierTerm(Activity activity, Activity claim) {
    return activity.term() != Activity.NO_TERM && activity.term() < claim.term();
  }

  private static boolean isLater(Activity activity, Activity claim) {
    return activity.last() > claim.last() && !isOfEarlierTerm(activity, claim);
  }

  private boolean hasSteppedDown(Activity claim) {
    return own(claim)
        .anyMatch(each -> (each.follows() || each.isCandidacy()) && isLater(each, claim));
  }

  private boolean hasHigherTerm(Activity claim) {
    if (claim.term() == Activity.NO_TERM) {
      return false;
    }
    Map<NodeKey, List<Activity>> higher =
        activities.stream()
            .filter(each -> each.term() > claim.term() && !isOfEarlierCluster(each, claim))
            .collect(groupingBy(Activity::node));
    return higher.values().stream().anyMatch(ofNode -> !isCutOff(ofNode, claim));
  }

  /** Terms begin anew when a cluster is set up again with the same names. */
  private boolean isOfEarlierCluster(Activity higher, Activity claim) {
    return nodes.get(claim.node()).hasStartedAfter(higher.last(), claim)
        || claimsInTerm(claim)
            .anyMatch(
                each ->
                    (each.is(Activity.ELECTION) && each.first() - higher.last() > CONCURRENT)
                        || (each.is(Activity.COMMIT) && commitsLongAfter(higher.last(), each)));
  }

  private static boolean commitsLongAfter(long time, Activity commits) {
    return commits.first() > time && commits.last() - commits.first() > APPLYING;
  }

  /** A server that is cut off raises its term alone, while the leader goes on committing. */
  private boolean isCutOff(List<Activity> higher, Activity claim) {
    long since = higher.stream().mapToLong(Activity::first).min().orElseThrow();
    return higher.stream().allMatch(Activity::isCandidacy) && commitsAfter(since, claim);
  }

  private boolean commitsAfter(long time, Activity claim) {
    return claimsInTerm(claim)
        .anyMatch(each -> each.is(Activity.COMMIT) && each.last() - time > CONCURRENT);
  }

  private Stream<Activity> claimsInTerm(Activity claim) {
    return own(claim).filter(each -> each.claimsToLead() && each.term() == claim.term());
  }

  /** Ignores a single failure, which is usual at a start, and servers that have found a leader. */
  private boolean isMissedByCandidates(Activity claim) {
    long lastHeard = nodes.get(claim.node()).lastHeard();
    return others(claim)
            .filter(each -> each.isFailedCandidacy() && !isOfEarlierTerm(each, claim))
            .filter(each -> each.last() - lastHeard > CONCURRENT)
            .filter(each -> !commitsAfterFailureOf(each.node(), claim))
            .filter(each -> nodes.get(each.node()).lastHeard() - each.last() < RETRY)
            .mapToLong(Activity::count)
            .sum()
        > 1;
  }

  /** The leader has a majority without a server whose candidacies had already failed. */
  private boolean commitsAfterFailureOf(NodeKey candidate, Activity claim) {
    List<Activity> ofCandidate =
        activities.stream().filter(each -> each.node().equals(candidate)).toList();
    long followed =
        ofCandidate.stream().filter(Activity::follows).mapToLong(Activity::last).max().orElse(0);
    return ofCandidate.stream()
        .anyMatch(
            each ->
                each.isFailedCandidacy()
                    && each.first() > followed
                    && commitsAfter(each.first(), claim));
  }

  /** A leader takes part in all work of its group. Of other work, it misses what it did before. */
  private boolean isSilent(Activity claim) {
    NodeHistory leader = nodes.get(claim.node());
    return others(claim)
            .filter(each -> !each.isCandidacy() && !isOfEarlierTerm(each, claim))
            .anyMatch(each -> leader.isSilentUntil(each.last(), claim.intervalNanos()))
        || others(claim)
            .filter(Activity::isOfRaftServer)
            .anyMatch(each -> leader.isSilentBeside(nodes.get(each.node())));
  }
}
