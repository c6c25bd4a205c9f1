package io.meshspan.diagnosis.detect.raft;

import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.vitals.ClusterReading;
import io.meshspan.diagnosis.vitals.Figure;
import io.meshspan.diagnosis.vitals.Figure.Level;
import io.meshspan.diagnosis.vitals.Figure.Name;
import io.meshspan.diagnosis.vitals.Vitals;
import io.meshspan.model.names.KindNames;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The voters and the leaders of one mesh's Raft groups, from their elections and commits. */
record GroupFigures(List<GroupElections> groups, Reporter reporter) {
  ClusterReading read() {
    List<Node> servers =
        groups.stream()
            .flatMap(each -> each.servers.stream())
            .filter(node -> !node.isRetired())
            .distinct()
            .toList();
    long up = servers.stream().filter(Node::isUp).count();
    long lost = servers.stream().filter(node -> node.state().isMissing()).count();
    Figure voters = Figure.members(Name.VOTERS_UP, up, lost, servers.size(), "voter");
    return new ClusterReading(
        groups.get(0).mesh, Vitals.Type.RAFT, servers, List.of(voters, leaders()));
  }

  private Figure leaders() {
    long leaderless = groups.stream().filter(this::isLeaderless).count();
    // Some spans of a mesh's only group may lack its id.
    if (groups.stream().filter(each -> !each.id.isEmpty()).count() > 1) {
      return Figure.groupsWithLeader(groups.size() - leaderless, groups.size(), Level.OUTAGE);
    }
    if (leaderless > 0) {
      return Figure.noLeader(Level.OUTAGE);
    }
    return groups.stream()
        .map(each -> each.state)
        .filter(state -> state.lastClaim().isPresent())
        .max(Comparator.comparingLong(state -> state.lastClaim().orElseThrow().at()))
        .map(
            state ->
                state
                    .leader(Node::isUp)
                    .map(it -> Figure.leader(it.name()))
                    .orElse(Figure.noLeader(Level.ABNORMAL)))
        .orElseGet(() -> Figure.unknown(Name.LEADER));
  }

  private boolean isLeaderless(GroupElections group) {
    return group.subjects != null
        && Stream.of(KindNames.NO_LEADER, KindNames.SPLIT_VOTE)
            .anyMatch(kind -> reporter.isOpen(group.findingKey(kind)));
  }
}
