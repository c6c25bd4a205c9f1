package io.meshspan.mesh.consensus;

import io.meshspan.mesh.topology.NodeId;
import java.util.Optional;

/**
 * The state of this node in its Raft group.
 *
 * @param role as Ratis names it: LEADER, FOLLOWER, CANDIDATE, ...
 * @param commitIndex the last entry that this node knows to be committed; -1 before the first
 * @param groupCommitIndex the highest commit index that any member has reported
 * @param appliedIndex the last entry applied here; -1 before the first
 * @param leader the current leader, if known
 */
public record RaftState(
    String role,
    long term,
    long commitIndex,
    long groupCommitIndex,
    long appliedIndex,
    Optional<NodeId> leader) {
  static final RaftState NOT_STARTED = new RaftState("STARTING", 0, -1, -1, -1, Optional.empty());

  /** Number of entries that are committed in the group but not applied here. */
  public long applyLag() {
    return Math.max(0, Math.max(commitIndex, groupCommitIndex) - appliedIndex);
  }

  public boolean isLeader() {
    return role.equals("LEADER");
  }
}
