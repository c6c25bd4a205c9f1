package io.meshspan.diagnosis.rules;

import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.servers.FillingDisks;
import io.meshspan.model.names.SpanNames;

/** Follows the free space of the servers' directories, and what their compactions will free. */
final class DiskSpaceRule implements Rule {
  private final FillingDisks disks;

  DiskSpaceRule(Reporter reporter) {
    disks = new FillingDisks(reporter);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.MESH_DISK_STATUS, disks::onDiskStatus);
    spans.add(SpanNames.REPLICATION_RING_STATUS, disks::onRingStatus);
  }

  @Override
  public void evaluate(long now) {
    disks.removeRetired();
  }
}
