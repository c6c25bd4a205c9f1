package io.meshspan.mesh.consensus;

import io.meshspan.mesh.topology.NodeId;
import java.time.Duration;
import java.util.Set;

/**
 * Faults to inject into one server of the group.
 *
 * @param ignoredPeers nodes whose requests are dropped, as peers and as clients
 * @param ignoredCandidates nodes whose vote requests are dropped; if there are any, entries of
 *     leaders are dropped too, so that elections repeat
 * @param syncDelay added to each sync of the log
 * @param skippedKey the setting whose writes the state machine ignores; empty for none
 */
public record RaftFault(
    Set<NodeId> ignoredPeers,
    Set<NodeId> ignoredCandidates,
    Duration syncDelay,
    String skippedKey) {
  public static final RaftFault NONE = new RaftFault(Set.of(), Set.of(), Duration.ZERO, "");

  public RaftFault {
    ignoredPeers = Set.copyOf(ignoredPeers);
    ignoredCandidates = Set.copyOf(ignoredCandidates);
  }
}
