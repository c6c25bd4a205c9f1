package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.model.names.SpanNames.MESH_CERTIFICATE_STATUS;
import static io.meshspan.model.names.SpanNames.MESH_DISK_STATUS;
import static io.meshspan.model.names.SpanNames.MESH_HANDSHAKE_FAILURE;
import static io.meshspan.model.names.SpanNames.MESH_NODE_PAUSE;
import static io.meshspan.model.names.SpanNames.RAFT_LOG_FLUSH;
import static io.meshspan.model.names.SpanNames.RAFT_SESSION_EXPIRY;
import static io.meshspan.model.names.SpanNames.RAFT_STATUS;
import static io.meshspan.model.names.SpanNames.REPLICATION_BROKER_CHANGE;
import static io.meshspan.model.names.SpanNames.REPLICATION_IN_SYNC_CHANGE;
import static io.meshspan.model.names.SpanNames.REPLICATION_SLOW_IO;
import static io.meshspan.model.names.SpanNames.REPLICATION_STATUS;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.vitals.ClusterReading;
import java.util.stream.Stream;

/** Finds the faults of servers that report their own state once a second. */
public final class ServerRule implements Rule {
  private final SlowDisks disks;
  private final Directories directories;
  private final Certificates certificates;
  private final Handshakes handshakes;
  private final Quorums quorums;
  private final ReplicatedClusters clusters;

  public ServerRule(Nodes nodes, Reporter reporter) {
    disks = new SlowDisks(nodes, reporter);
    directories = new Directories(nodes, reporter);
    certificates = new Certificates(nodes, reporter);
    handshakes = new Handshakes(nodes, certificates, reporter);
    quorums = new Quorums(nodes, reporter);
    clusters = new ReplicatedClusters(nodes, quorums, reporter);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(RAFT_LOG_FLUSH, disks::onFlush);
    spans.add(REPLICATION_SLOW_IO, disks::onSlowIo);
    spans.add(REPLICATION_STATUS, disks::onStatus);
    spans.add(MESH_NODE_PAUSE, disks::onPause);
    spans.add(MESH_DISK_STATUS, directories::onStatus);
    spans.add(MESH_CERTIFICATE_STATUS, certificates::onStatus);
    spans.add(MESH_HANDSHAKE_FAILURE, handshakes::onFailure);
    spans.addTyped(handshakes::onSpan);
    spans.add(RAFT_STATUS, quorums::onStatus);
    spans.add(RAFT_SESSION_EXPIRY, quorums::onSessionExpiry);
    spans.add(REPLICATION_STATUS, clusters::onStatus);
    spans.add(REPLICATION_BROKER_CHANGE, clusters::onBrokerChange);
    spans.add(REPLICATION_IN_SYNC_CHANGE, clusters::onInSyncChange);
  }

  @Override
  public boolean comparesNodes() {
    return true;
  }

  @Override
  public void evaluate(long now) {
    disks.evaluate(now);
    directories.evaluate(now);
    certificates.evaluate(now);
    handshakes.evaluate(now);
    quorums.evaluate(now);
    clusters.evaluate(now);
  }

  @Override
  public void accept(FindingReport accepted, long now) {
    disks.onAccepted(accepted, now);
  }

  /** The clusters with replicated partitions. */
  public Stream<ClusterReading> brokers(long now) {
    return clusters.readings(now);
  }

  /** The consensus groups that report their status. */
  public Stream<ClusterReading> quorums(long now) {
    return quorums.readings(now);
  }
}
