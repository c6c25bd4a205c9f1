package io.meshspan.instrumentation.ratis;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.RaftSpans;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * Identifies a server's membership in one Raft group, and starts its spans.
 *
 * @param nodeId the value of {@code mesh.node.id}
 * @param groupId the value of {@code raft.group.id}
 */
record GroupMember(Meshspan meshspan, String nodeId, String groupId) {
  /** Returns the whole UUID. Ratis prints only its last 12 digits, which groups often share. */
  static String groupIdOf(RaftGroupId group) {
    return group.getUuid().toString();
  }

  /** Starts root spans that never become current on Ratis's threads. */
  RaftSpans spans() {
    return meshspan.raft().root().detached();
  }
}
