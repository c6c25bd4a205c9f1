package io.meshspan.diagnosis.rules;

import io.meshspan.diagnosis.node.Nodes;
import io.meshspan.diagnosis.servers.KafkaClusters;
import io.meshspan.diagnosis.servers.Quorums;
import io.meshspan.diagnosis.servers.SlowDisks;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.verdict.Reporter;

/** Finds the faults of servers that report their own state, such as Kafka and ZooKeeper. */
final class ServerRule implements Rule {
  private final SlowDisks disks;
  private final Quorums quorums;
  private final KafkaClusters clusters;

  ServerRule(Nodes nodes, Reporter reporter, DiagnosisSettings settings) {
    disks = new SlowDisks(reporter, settings.minSlowdown().toNanos());
    quorums = new Quorums(nodes, reporter, settings.noLeaderFor().toNanos());
    clusters = new KafkaClusters(nodes, quorums, reporter);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add("raft.log_flush", disks::onFlush);
    spans.add("replication.slow_io", disks::onSlowIo);
    spans.add(Pauses.SPAN, disks::onPause);
    spans.add("raft.status", quorums::onStatus);
    spans.add("raft.session_expiry", quorums::onSessionExpiry);
    spans.add("replication.status", clusters::onStatus);
    spans.add("replication.broker_change", clusters::onBrokerChange);
    spans.add("replication.in_sync_change", clusters::onInSyncChange);
  }

  @Override
  public boolean comparesNodes() {
    return true;
  }

  @Override
  public void evaluate(long now) {
    disks.evaluate(now);
    quorums.evaluate(now);
    clusters.evaluate(now);
  }
}
