package io.meshspan.instrumentation.cassandra;

import io.meshspan.api.mesh.MembershipReason;
import io.meshspan.api.mesh.NodeDiscoverySpan;
import io.meshspan.instrumentation.common.server.NodeSpans;

/** The changes of one round, as events of one {@code mesh.node_discovery}. */
final class MembershipChanges {
  private final NodeSpans spans;
  private NodeDiscoverySpan span; // null until the first change
  private int discovered;
  private int lost;
  private int left;

  MembershipChanges(NodeSpans spans) {
    this.spans = spans;
  }

  void discovered(String peer, boolean wasLost) {
    span().nodeDiscovered(peer, wasLost ? MembershipReason.REACHABLE : MembershipReason.JOINED);
    discovered++;
  }

  void lost(String peer) {
    span().nodeLost(peer, MembershipReason.UNREACHABLE);
    lost++;
  }

  void left(String peer) {
    span().nodeLeft(peer);
    left++;
  }

  void end() {
    if (span != null) {
      spans.end(span.nodesDiscovered(discovered).nodesLost(lost).nodesLeft(left), spans.now());
    }
  }

  private NodeDiscoverySpan span() {
    if (span == null) {
      span = spans.mesh(spans.now()).nodeDiscovery(spans.identity().name());
    }
    return span;
  }
}
