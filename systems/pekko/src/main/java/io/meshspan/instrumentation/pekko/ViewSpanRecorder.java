package io.meshspan.instrumentation.pekko;

import io.meshspan.api.Meshspan;
import io.meshspan.api.mesh.ViewSpan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;

/**
 * Records {@code mesh.view} once a second and when it has changed. The view has the reachable
 * members of this node's data center: Pekko orders members by age, and tells their reachability,
 * only within one. The coordinator is the oldest. Unlike Pekko's leader, which is chosen by
 * address, it stays when a node joins. Not thread-safe.
 */
final class ViewSpanRecorder {
  static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final int POLLS_PER_VIEW = 4;

  private final Meshspan meshspan;
  private final String nodeId;
  private List<String> recorded = List.of();
  private int pollsSinceSpan;

  ViewSpanRecorder(Meshspan meshspan, String nodeId) {
    this.meshspan = meshspan;
    this.nodeId = nodeId;
  }

  /** Records nothing before this node has joined, or after it has exited or was downed. */
  void poll(Cluster cluster) {
    Member self = cluster.selfMember();
    List<Member> members = oldestFirst(cluster.state(), self.dataCenter());
    if (!members.contains(self)) {
      return;
    }
    // A node that restarts on another port can be listed twice for a moment.
    List<String> ids = members.stream().map(DiscoverySpanRecorder::idOf).distinct().toList();
    if (++pollsSinceSpan >= POLLS_PER_VIEW || !ids.equals(recorded)) {
      pollsSinceSpan = 0;
      recorded = ids;
      record(self, ids);
    }
  }

  private static List<Member> oldestFirst(CurrentClusterState state, String dataCenter) {
    Set<Member> unreachable = state.getUnreachable();
    Set<MemberStatus> outside =
        Set.of(MemberStatus.joining(), MemberStatus.exiting(), MemberStatus.down());
    return StreamSupport.stream(state.getMembers().spliterator(), false)
        .filter(member -> member.dataCenter().equals(dataCenter))
        .filter(member -> !outside.contains(member.status()) && !unreachable.contains(member))
        .sorted(Member.ageOrdering())
        .toList();
  }

  private void record(Member self, List<String> ids) {
    String system = self.address().system();
    Instant now = Instant.now();
    ViewSpan span = meshspan.mesh().root().detached().startedAt(now).view(ids);
    span.nodeId(nodeId)
        .coordinatorId(ids.get(0))
        .groupId(self.dataCenter().equals("default") ? system : system + "/" + self.dataCenter());
    String ownId = DiscoverySpanRecorder.idOf(self);
    if (!ownId.equals(nodeId)) {
      span.memberId(ownId);
    }
    span.closeAt(now);
  }
}
