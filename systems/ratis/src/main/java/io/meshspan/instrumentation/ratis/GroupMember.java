package io.meshspan.instrumentation.ratis;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.RaftSpans;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * A server's member of one Raft group, as its spans name it.
 *
 * @param nodeId the value of {@code mesh.node.id}
 * @param groupId the value of {@code raft.group.id}
 */
record Member(Meshspan meshspan, String nodeId, String groupId) {
  /** The whole UUID. Ratis prints only its last 12 digits, which groups often share. */
  static String name(RaftGroupId group) {
    return group.getUuid().toString();
  }

  /** Spans that are traces of their own, and never current on Ratis's threads. */
  RaftSpans spans() {
    return meshspan.raft().root().detached();
  }
}
