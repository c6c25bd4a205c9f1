package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.model.replication.PartitionFault.OFFLINE;
import static io.meshspan.model.replication.PartitionFault.UNDER_REPLICATED;

import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.vitals.Figure;
import io.meshspan.diagnosis.vitals.Figure.Level;
import io.meshspan.diagnosis.vitals.Figure.Name;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.replication.ClusterSnapshot;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Counts a cluster's brokers that are up, and its partitions with a fault. */
record BrokerFigures(Brokers brokers, Reporter reporter) {
  /**
   * Returns the figures.
   *
   * @param withoutLeader the nodes whose copy of the metadata is stale
   */
  List<Figure> read(Set<Node> withoutLeader, long now) {
    // A broker's agent and a watcher may both have reported it.
    Map<String, ReceivedStatus> latest =
        brokers.statuses().stream()
            .collect(
                Collectors.toMap(
                    ReceivedStatus::broker,
                    each -> each,
                    BinaryOperator.maxBy(Comparator.comparingLong(each -> each.source().at()))));
    ClusterSnapshot<ReceivedStatus> cluster =
        new ClusterSnapshot<>(
            latest.values().stream().filter(each -> each.source().isRecent(now)).toList(),
            name -> !brokers.fenced().containsKey(name));
    if (cluster.statuses().isEmpty()) {
      return List.of(
          Figure.unknown(Name.BROKERS_UP),
          Figure.unknown(Name.OFFLINE),
          Figure.unknown(Name.UNDER_REPLICATED));
    }
    ClusterSnapshot<ReceivedStatus> informed =
        cluster.filter(each -> !withoutLeader.contains(each.node()));
    return List.of(
        members(latest, cluster),
        informed.statuses().isEmpty()
            ? Figure.unknown(Name.OFFLINE)
            : partitions(Name.OFFLINE, informed.partitions(OFFLINE), Level.OUTAGE, "offline"),
        partitions(
            Name.UNDER_REPLICATED,
            cluster.partitions(UNDER_REPLICATED),
            Level.ABNORMAL,
            "under-replicated"));
  }

  private Figure members(
      Map<String, ReceivedStatus> latest, ClusterSnapshot<ReceivedStatus> cluster) {
    Set<String> all = new HashSet<>(latest.keySet());
    all.addAll(brokers.fenced().keySet());
    cluster.statuses().forEach(each -> all.addAll(each.outOfSync()));
    long up =
        cluster.statuses().stream()
            .filter(each -> cluster.isInService().test(each.broker()))
            .filter(each -> Brokers.isActive(each.source()))
            .count();
    long lost = all.stream().filter(name -> isLost(name, latest.get(name))).count();
    String noun = brokers.words().node();
    return Figure.members(Name.BROKERS_UP, up, lost, all.size(), noun)
        .when(up == 0, Level.ABNORMAL, "No " + noun + " is active");
  }

  /** A broker that was drained and stopped stays fenced, which is at most a hint. */
  private boolean isLost(String name, ReceivedStatus status) {
    return (status != null && status.node().state().isMissing())
        || (brokers.fenced().containsKey(name)
            && reporter.isAlerting(brokers.findingKey(KindNames.FENCED_BROKER, name)));
  }

  private static Figure partitions(Name name, long count, Level level, String fault) {
    return Figure.of(name, (double) count, String.format(Locale.ROOT, "%,d", count))
        .when(count > 0, level, Figure.count(count, "partition") + " " + fault);
  }
}
