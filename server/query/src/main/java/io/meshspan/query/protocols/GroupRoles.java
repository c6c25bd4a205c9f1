package io.meshspan.query.protocols;

import io.meshspan.model.group.GroupReport;
import io.meshspan.model.group.GroupState;
import io.meshspan.model.systems.TracedSystem.Consensus;
import io.meshspan.store.node.NodeKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The roles of nodes in their groups, in words. They name the group if a mesh has several. */
final class GroupRoles {
  private final Map<NodeKey, List<String>> led = new HashMap<>();
  private final Map<NodeKey, List<String>> views = new HashMap<>();
  private final Map<NodeKey, Set<String>> followed = new HashMap<>();

  GroupRoles(ActivityScan.Result scan, Map<NodeKey, NodeHistory> nodes) {
    List<GroupActivity> groups =
        GroupActivity.of(
            nodes.values().stream().flatMap(it -> it.oldestFirst().stream()), nodes, scan.names());
    Map<List<Object>, Integer> counts = new HashMap<>();
    groups.stream()
        .filter(it -> !it.id.name().isEmpty())
        .forEach(it -> counts.merge(kindOf(it), 1, Integer::sum));
    for (GroupActivity group : groups) {
      group.replay((span, at) -> {});
      boolean isNamed = !group.id.name().isEmpty() && counts.get(kindOf(group)) > 1;
      add(group, isNamed ? " of " + group.id.name() : "", scan.readFrom());
    }
  }

  private static List<Object> kindOf(GroupActivity group) {
    return List.of(group.id.mesh(), group.id.hasViews());
  }

  /** Ignores a claim from before {@code readFrom}: the span that ended it may be unread. */
  private void add(GroupActivity group, String ofGroup, long readFrom) {
    GroupState<NodeKey> state = group.state;
    Optional<GroupState.Leader> leader = state.leader(group::isUp);
    Set<String> leaders = state.sides(group::isUp).keySet();
    for (GroupState.Member<NodeKey> member : state.members()) {
      NodeKey node = member.node();
      String name = group.nameOf(node);
      String named = state.leaderOf(node, member.report());
      if (!named.isEmpty() && !named.equals(name) && !state.isSilent(member)) {
        followed.computeIfAbsent(node, any -> new TreeSet<>()).add(named);
      }
      if (group.id.hasViews()) {
        int size = member.report().members().size();
        String role =
            state.isSilent(member)
                ? "former member" + ofGroup
                : (named.equals(name) && leaders.contains(name) ? "coordinator" : "member")
                    + ofGroup
                    + ", "
                    + size
                    + (size == 1 ? " member" : " members");
        views.computeIfAbsent(node, any -> new ArrayList<>()).add(role);
      } else if (leader.filter(it -> it.name().equals(name)).isPresent()
          && member.at() >= readFrom) {
        long term = leader.get().report().term();
        Consensus words = Consensus.of(leader.get().report().protocol());
        String inTerm = term == GroupReport.NO_TERM ? "" : ", " + words.term() + " " + term;
        led.computeIfAbsent(node, any -> new ArrayList<>())
            .add(words.displayName() + " leader" + ofGroup + inTerm);
      }
    }
  }

  boolean isLeader(NodeKey node) {
    return led.containsKey(node);
  }

  Set<String> leadersOf(NodeKey node) {
    return followed.getOrDefault(node, Set.of());
  }

  /** Returns a new list. */
  List<String> rolesOf(NodeKey node, NodeHistory history) {
    List<String> roles = new ArrayList<>(led.getOrDefault(node, List.of()));
    history
        .newestOfServer()
        .filter(any -> !isLeader(node))
        .ifPresent(it -> roles.add(roleOf(it.report())));
    roles.addAll(views.getOrDefault(node, List.of()));
    return roles;
  }

  /** Of a server that leads no group. A former leader is only a "server". */
  private static String roleOf(GroupReport report) {
    boolean seeksLeader = report.source() != GroupReport.Source.ELECTION;
    return Consensus.of(report.protocol()).displayName()
        + switch (report.role()) {
          case LEADER -> " server";
          case OBSERVER -> " observer";
          case CANDIDATE -> seeksLeader ? " candidate" : " follower";
          default -> " follower";
        };
  }
}
