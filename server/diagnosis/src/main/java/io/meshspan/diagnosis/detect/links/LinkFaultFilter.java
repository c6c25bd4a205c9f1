package io.meshspan.diagnosis.detect.links;

import io.meshspan.diagnosis.topology.Connectivity;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodePair;
import java.util.Set;

/** Distinguishes faults of a link from the effects of a fault of its nodes. */
public record LinkFaultFilter(PartitionRule partitions, Connectivity connectivity) {
  /**
   * Returns true if a partition or the state of one of its nodes may explain the link's failure.
   */
  boolean isExplained(NodePair link, long now) {
    return isImpaired(link.low(), now)
        || isImpaired(link.high(), now)
        || connectivity.separates(link)
        || partitions.isRejoining(link, now)
        || connectivity
            .reportedBy(link.low())
            .filter(Connectivity.Reported::mayBeSplitting)
            .isPresent();
  }

  /** When the ends of a link last had contact. */
  long reachedAt(NodePair link, long now) {
    return partitions.reachedAt(Set.of(link.low()), Set.of(link.high()), now);
  }

  private static boolean isImpaired(Node node, long now) {
    return !node.isPastStartup(now) || !node.isSending(now);
  }
}
