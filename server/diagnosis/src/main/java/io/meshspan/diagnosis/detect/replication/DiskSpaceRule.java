package io.meshspan.diagnosis.detect.replication;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.SpanNames;

/** Follows the free space of the servers' directories, and what their compactions will free. */
public final class DiskSpaceRule implements Rule {
  private final FillingDisks disks;

  public DiskSpaceRule(Nodes nodes, Reporter reporter) {
    disks = new FillingDisks(nodes, reporter);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.MESH_DISK_STATUS, disks::onDiskStatus);
    spans.add(SpanNames.REPLICATION_RING_STATUS, disks::onRingStatus);
  }

  @Override
  public void evaluate(long now) {
    disks.evaluate(now);
  }
}
