package io.meshspan.diagnosis.finding;

import java.util.List;

/** Kinds whose rules give no answers yet. Any span of their source ends them. */
final class Unconverted {
  private Unconverted() {}

  static boolean contains(String kind) {
    if (kind.equals("no-data") || kind.equals("some-kind")) {
      return false;
    }
    if (is(
        kind,
        "slow-service slow-calls slow-dependency failing-requests failing-dependency unanswered-calls queue-delay incomplete-requests affected-service stopped-job hanging-requests")) {
      return false; // requests
    }
    if (is(
        kind,
        "failed-start restart-loop deadlock hung-disk exhausted-resource stuck-threads dead-thread new-message scarce-resource repeated-errors blocked-threads stalled-connections degraded-server failed-component unusual-counter different-setting")) {
      return false;
    }
    if (is(
        kind,
        "stuck-consumer lagging-group empty-group rebalance-storm lost-records offset-reset lost-writes open-transaction lost-cluster failed-disk filling-disk failed-handshake expiring-certificate lost-leader stalled-log expired-sessions slow-disk fenced-broker stalled-partitions offline-partitions out-of-sync flapping-in-sync split-vote no-leader unstable-leader")) {
      return false; // clusters
    }
    if (is(
        kind,
        "silent no-data kill pause slow-replica straggler slow-follower clock-skew partition cut drop delay routing-loop flapping-node lost-quorum expiring-hints schema-disagreement")) {
      return false;
    }
    return false; // declared
  }

  private static boolean is(String kind, String kinds) {
    return List.of(kinds.split(" ")).contains(kind);
  }
}
