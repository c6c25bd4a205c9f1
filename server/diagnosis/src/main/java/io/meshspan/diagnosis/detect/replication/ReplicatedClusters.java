package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.model.replication.PartitionFault.BELOW_MINIMUM;
import static io.meshspan.model.replication.PartitionFault.STALLED;
import static io.meshspan.model.replication.PartitionFault.UNDER_REPLICATED;

import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.vitals.ClusterReading;
import io.meshspan.diagnosis.vitals.Vitals;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The clusters that send spans of the family {@code replication}, one for each mesh. */
public final class ReplicatedClusters {
  private static final Map<String, BiFunction<ClusterHealth, FindingReport, Health>> CHECKS =
      Map.of(
          KindNames.FENCED_BROKER, ClusterHealth::ofFenced,
          KindNames.OFFLINE_PARTITIONS, (cluster, open) -> cluster.ofOffline(),
          KindNames.STALLED_PARTITIONS,
              (cluster, open) -> cluster.ofLag(open, STALLED, BELOW_MINIMUM),
          KindNames.OUT_OF_SYNC, (cluster, open) -> cluster.ofLag(open, UNDER_REPLICATED),
          KindNames.FLAPPING_IN_SYNC, ClusterHealth::ofFlaps);

  private final Nodes nodes;
  private final Quorums quorums;
  private final Reporter reporter;
  private final Map<MeshId, ClusterEvaluator> byMesh = new LinkedHashMap<>();

  public ReplicatedClusters(Nodes nodes, Quorums quorums, Reporter reporter) {
    this.nodes = nodes;
    this.quorums = quorums;
    this.reporter = reporter;
  }

  private ClusterEvaluator of(Node node) {
    return byMesh.computeIfAbsent(
        node.mesh(), any -> new ClusterEvaluator(new Brokers(nodes, reporter, node), reporter));
  }

  public void onStatus(Span span, Node node, long now) {
    of(node).brokers.onStatus(span, node, now);
  }

  public void onBrokerChange(Span span, Node node, long now) {
    of(node).brokers.onBrokerChange(span, node, now);
  }

  public void onInSyncChange(Span span, Node node, long now) {
    of(node).inSync.onChange(span, node, now);
  }

  public void evaluate(long now) {
    Set<Node> withoutLeader = quorums.nodesWithoutLeader();
    byMesh.values().removeIf(cluster -> !cluster.evaluate(withoutLeader, now));
    Map<MeshId, ClusterHealth> health = new HashMap<>();
    for (FindingReport open : reporter.open(CHECKS::containsKey)) {
      if (byMesh.containsKey(open.mesh())) {
        ClusterHealth cluster =
            health.computeIfAbsent(
                open.mesh(),
                mesh -> new ClusterHealth(byMesh.get(mesh).brokers, withoutLeader, now));
        reporter.answer(open.findingKey(), CHECKS.get(open.kind()).apply(cluster, open), now);
      }
    }
  }

  Stream<ClusterReading> readings(long now) {
    Set<Node> withoutLeader = quorums.nodesWithoutLeader();
    return byMesh.entrySet().stream()
        .map(
            each -> {
              Brokers brokers = each.getValue().brokers;
              return new ClusterReading(
                  each.getKey(),
                  Vitals.Type.BROKERS,
                  brokers.reporters(),
                  new BrokerFigures(brokers, reporter).read(withoutLeader, now));
            });
  }
}
