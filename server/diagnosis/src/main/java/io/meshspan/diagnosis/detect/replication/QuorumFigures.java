package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.model.names.AttributeNames.RAFT_TERM;

import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.diagnosis.vitals.ClusterReading;
import io.meshspan.diagnosis.vitals.Figure;
import io.meshspan.diagnosis.vitals.Figure.Level;
import io.meshspan.diagnosis.vitals.Figure.Name;
import io.meshspan.model.group.GroupState.Leader;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The voters and the leader of a consensus group, from the recent statuses of its servers. */
record QuorumFigures(
    Nodes nodes, List<ReceivedSpan> statuses, Function<ReceivedSpan, List<String>> votersIn) {
  private static final Comparator<ReceivedSpan> LATEST =
      Comparator.comparingLong((ReceivedSpan each) -> each.count(RAFT_TERM))
          .thenComparingLong(ReceivedSpan::at);

  /**
   * Returns the figures.
   *
   * @param isLeaderless whether it has had no leader for longer than an election takes
   * @param hasStopped whether a running node has stopped its server of this group
   */
  List<Figure> read(Optional<Leader> elected, boolean isLeaderless, Predicate<Node> hasStopped) {
    if (statuses.isEmpty()) {
      return List.of(Figure.unknown(Name.VOTERS_UP), Figure.unknown(Name.LEADER));
    }
    Figure leader =
        elected
            .filter(any -> !isLeaderless)
            .map(it -> Figure.leader(it.name()))
            .orElseGet(() -> Figure.noLeader(isLeaderless ? Level.OUTAGE : Level.ABNORMAL));
    return List.of(voters(Collections.max(statuses, LATEST), hasStopped), leader);
  }

  /** Joins the readings of groups that share servers, so that no healthy one hides another. */
  static ClusterReading ofGroups(List<ClusterReading> all) {
    List<ClusterReading> groups =
        all.stream().filter(each -> each.figures().get(0).value().isPresent()).toList();
    if (groups.size() < 2) {
      return (groups.isEmpty() ? all : groups).get(0);
    }
    Figure voters =
        groups.stream()
            .map(each -> each.figures().get(0))
            .max(Comparator.comparing(Figure::level).thenComparing(Figure::text))
            .orElseThrow();
    List<Level> leaders = groups.stream().map(each -> each.figures().get(1).level()).toList();
    int led = Collections.frequency(leaders, Level.NORMAL);
    return new ClusterReading(
        groups.get(0).mesh(),
        groups.get(0).type(),
        all.stream().flatMap(each -> each.nodes().stream()).distinct().toList(),
        List.of(voters, Figure.groupsWithLeader(led, groups.size(), Collections.max(leaders))));
  }

  /** A voter that sends no spans is neither up nor down. */
  private Figure voters(ReceivedSpan status, Predicate<Node> hasStopped) {
    List<String> names = votersIn.apply(status);
    List<Node> known =
        names.stream().flatMap(id -> nodes.find(status.node(), id).stream()).toList();
    long stopped = known.stream().filter(hasStopped).count();
    long up =
        known.stream().filter(node -> node.isUp() && node.process() != null).count() - stopped;
    long lost = known.stream().filter(node -> node.state().isMissing()).count() + stopped;
    long away = known.stream().filter(node -> !node.isUp()).count() + stopped;
    long unknown = names.size() - up - away;
    return Figure.members(Name.VOTERS_UP, up, lost, names.size(), "voter")
        .withNote(unknown > 0 ? unknown + " unknown" : "")
        .when(lost > 0 && 2 * away >= names.size(), Level.OUTAGE, "No quorum");
  }
}
